# A node's kube-proxy, and the routes to it from this machine and from the host beside the nodes; read by node.sh.
# shellcheck shell=bash disable=SC2154

proxy_on() {
  started "kube-proxy-$node" >/dev/null || proxy
  routes replace
}

proxy_off() {
  routes delete 2>/dev/null || true
  stop "kube-proxy-$node"
}

# All pods share one link, so a reply only comes back through the node if the node masquerades. The limits of conntrack are those of
# the whole machine, and stay as they are.
proxy() {
  in_node sh -c 'cd /proc/sys/net/ipv4 && echo 1 >ip_forward && echo 0 | tee conf/all/send_redirects >conf/pods/send_redirects'
  start "kube-proxy-$node" nsenter --net="/run/netns/$namespace" "$run/bin/kube-proxy-$KUBERNETES_VERSION" \
    --kubeconfig="$run/kube-proxy.kubeconfig" --hostname-override="$node" --proxy-mode=iptables --masquerade-all \
    --iptables-localhost-nodeports=false --iptables-sync-period=10m --oom-score-adj=0 \
    --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
}

routes() { # routes replace|delete: of the nodes that are on, the one with the lowest number is used
  local route=(route "$1" "$services" via "$address" metric "${node#node}")
  ip "${route[@]}" && ip -n "$host" "${route[@]}"
}
