# What you can do here; `make help` says it in words.
.SUFFIXES:
.DELETE_ON_ERROR:
# Nothing runs side by side, except for the two of 'ready'.
ifndef BESIDE
.NOTPARALLEL:
endif

E2E := e2e/target
CLASSPATH_FILE := $(E2E)/classpath
BIN_FILE := $(E2E)/binaries
IMAGE_TAR := operator-app/target/image/requorum-operator.tar
WORLD_JAVA := e2e/world/bin/java
PLAIN_JAVA := $${JAVA_HOME:+$$JAVA_HOME/bin/}java
SOURCES := $(shell find pom.xml .mvn */pom.xml */src/main deploy docs/reasons.md -type f 2>/dev/null)

# Each of these is a program's own; the world's java starts them inside a world of their own.
DEMO := dev.requorum.e2e.demo.Demo
BENCH := dev.requorum.e2e.bench.Bench
BACKUP_BENCH := dev.requorum.e2e.bench.BackupBench
LOG_BENCH := dev.requorum.e2e.bench.LogBench
KEYS_BENCH := dev.requorum.e2e.bench.KeysBench
MOVE_BENCH := dev.requorum.e2e.bench.MoveBench
CLUSTER_BENCH := dev.requorum.e2e.bench.ClusterBench
REBUILD_BENCH := dev.requorum.e2e.bench.RebuildBench
MANY_BENCH := dev.requorum.e2e.bench.ManyLossesBench
BESIDE_RELEASE ?= 20269f0
# What the binaries are for; the demo needs one version of etcd.
WORLD := local
FLEET ?= 1000
FLEET_NODES ?= 500
FLEET_SECONDS ?= 60
FLEET_SOURCES := $(shell find operator-app/src/test/java/dev/requorum/operator/fleet -type f)
# Their own log is for nobody to see; the operator, a process of its own, logs as ever.
RUN := -DLOG_LEVEL=OFF -cp "$$(cat $(CLASSPATH_FILE))"
in_the_world = REQUORUM_BIN="$$(cat $(BIN_FILE))" $(WORLD_JAVA) $(RUN)
on_a_cluster = scripts/on-cluster $(PLAIN_JAVA) $(RUN)
rebuilds = scripts/bench rebuild scripts/on-cluster scripts/beside-release $(BESIDE_RELEASE) $(PLAIN_JAVA) $(RUN) $(REBUILD_BENCH)
# That release requested 50m.
many = EARLIER_CPU=50m scripts/bench many scripts/on-cluster scripts/beside-release f62bfdcd $(PLAIN_JAVA) $(RUN) $(MANY_BENCH)
fleet = REQUORUM_BIN="$$(cat $(BIN_FILE))" scripts/bench fleet scripts/fleet $(FLEET) $(FLEET_NODES) $(FLEET_SECONDS)

.PHONY: help demo picture check test bench bench-rebuild bench-fleet bench-log bench-keys bench-move binaries package ready image format lint clean tools world-tools cluster cluster-down cluster-tools e2e
.PHONY: bench-many bench-backup release install-library assurance scenarios ipv6 recipes year sim sim-faults sim-neighbors sim-guided sim-decisions sim-mutants disks histories chaos crashpoints upgrades smallest mutation coverage api

help:
	@echo 'make demo           a real cluster loses its quorum and comes back'
	@echo '                    SURVIVOR=0 chooses the member that is left, ETCD_VERSION=3.5.36 the version. TLS=1 serves over TLS,'
	@echo '                    POWER_CUT=1 damages disks instead of deleting them, and CLUSTER=1 runs the usual one on a real Kubernetes'
	@echo 'make picture        runs the demo and draws it: docs/demo.svg. Needs python3 with venv'
	@echo 'make check          format, linter, unit tests and kept stories, within five minutes'
	@echo 'make test           the tests, on a real Kubernetes if there is one. The last line counts them'
	@echo '                    KUBERNETES=required fails if there is none'
	@echo 'make format         formats all sources'
	@echo 'make lint           checks the format, and compiles all sources with Error Prone and NullAway'
	@echo 'make image          builds the image of the operator, without Docker: $(IMAGE_TAR)'
	@echo 'make install-library  puts the libraries for other operators into the local Maven repository (docs/embedding.md)'
	@echo 'make release        VERSION=1.2.3 writes images, chart, manifests, plugin and libraries into target/release (CONTRIBUTING.md)'
	@echo 'make bench          measures recoveries, growth, backups, logs, and what 1,000 calm clusters cost. RUNS=3 sets how often, BACKUP_MIB=20'
	@echo '                    how large a backup is, FLEET=100 how many clusters, 0 for none, and FLEET_NODES=5000 on how many nodes.'
	@echo '                    CLUSTER=1 measures on a real Kubernetes. The table has the figures of both'
	@echo 'make bench-rebuild  measures only rebuilds on our own cluster, beside BESIDE_RELEASE=20269f0, and prints where the time goes.'
	@echo '                    GRACE_SECONDS=60 is the longer of two grace periods, REBUILD_MIB=1024 the size of the large cluster'
	@echo 'make bench-many     measures only CLUSTERS=12 that lose their quorum at once on our own cluster, beside release f62bfdcd'
	@echo 'make bench-backup   measures only backups and large clusters. BACKUP_PARTS=lost,digits,sizes,text chooses'
	@echo 'make bench-fleet    measures only the 1,000 clusters: calm, and with hourly backups, for FLEET_SECONDS=60 each'
	@echo 'make bench-log      measures only the continuous log: its cost under hard use, its losses, and a replay. LOG_PARTS=delete,outage chooses'
	@echo 'make bench-keys     measures only how the keys of a prefix come back, and their history. KEYS_MIB=1024 is the size of the cluster'
	@echo 'make bench-move     measures only how a running etcd moves in. MOVE_MIB=1024 is its size'
	@echo 'make binaries       downloads or builds etcd and Kubernetes into ~/.cache/requorum'
	@echo 'make clean          removes what the build made, except for ~/.cache/requorum'
	@echo
	@echo 'make cluster        starts a real Kubernetes on this machine, as root, and prints its kubeconfig. NODES=3 sets its size'
	@echo 'make cluster-down   stops it'
	@echo 'make cluster-tools  installs what it needs, on Debian and Ubuntu'
	@echo 'make e2e            runs the scenarios on it, or on the cluster in KUBECONFIG'
	@echo
	@echo 'make assurance      runs all that follow, which search for unknown mistakes (docs/assurance.md)'
	@echo 'make scenarios      the scenarios and long tests that make test leaves out'
	@echo 'make smallest       starts each benchmark and hunt in its smallest form'
	@echo 'make ipv6           a rebuild, a backup and a restore over TLS, on a network that has only IPv6'
	@echo 'make recipes        Go clients, Patroni and a kube-apiserver through recoveries (docs/recipes.md). Needs what make cluster needs'
	@echo 'make year           two clusters go through each change of the manual. SEED=n repeats an order, CHANGES=RESTART,GO_BACK names one. Needs what make cluster needs'
	@echo 'make sim            10,000 simulated stories of failures. SEED=n tells one of them, SEEDS= and SEED_FROM= choose others'
	@echo 'make sim-faults     simulates each fault and each pair of faults in a rebuild, in growth, in a replacement and in a downgrade. FAULTS=1 plays no pairs'
	@echo 'make sim-neighbors  plays each story that once failed with one more fault'
	@echo 'make sim-guided     goes on from stories that reached rare states, for MINUTES=10, and lists the code that none reached'
	@echo 'make sim-decisions  run it before and after a refactoring: it lists the kept stories and single faults whose decisions have changed'
	@echo 'make sim-mutants    plants mistakes, and measures how long the simulator takes to find them'
	@echo 'make disks          compares the disk reader with real etcd on damaged files. CASES=2000 for each version, SEED=n is the first'
	@echo 'make histories      checks what clients see during a recovery. N=20 sets how many, SEED=1 the first, AT_ONCE=2, KEEP=1. Needs Go'
	@echo 'make chaos          random faults for MINUTES=10. SEED=n repeats a round'
	@echo 'make crashpoints    the operator dies at every call. CRASH_EACH=1, CRASH_LANES=2, CRASH_KIND=Backup, CRASH_POINTS="workload.arm"'
	@echo 'make upgrades       the operator is upgraded in each step of a recovery. UPGRADE_FROM=commit and UPGRADE_IN=Restore/Fence choose'
	@echo 'make mutation       small changes of recovery-core that a test must notice. CLASSES=dev.requorum.core.internal.growth.* limits them'
	@echo 'make api            compares the API of the libraries with those of earlier releases. API_OF=commit names another'
	@echo 'make coverage       the branches of recovery-core that tests run through'

tools:
	@scripts/check-tools build

world-tools:
	@scripts/check-tools world

binaries:
	@mkdir -p $(E2E)
	@e2e/binaries/ensure.sh --for $(WORLD) >$(BIN_FILE).$$$$ && mv $(BIN_FILE).$$$$ $(BIN_FILE)
	@echo "binaries: all there, in $$(cat $(BIN_FILE))"

package: $(CLASSPATH_FILE)

# What plays in the local world: downloads and Go builds wait for other things than the Java build.
ready: world-tools
	@$(MAKE) --no-print-directory -j2 BESIDE=1 WORLD=$(WORLD) binaries package

$(CLASSPATH_FILE): $(SOURCES) $(FLEET_SOURCES)
	@scripts/check-tools build
	@echo 'package: compiling'
	@scripts/package target/package.log

# CLUSTER=1 plays it on a real Kubernetes instead of the local world.
ifeq ($(CLUSTER),1)
demo: tools package
	@if [ -t 1 ]; then DEMO_COLOUR=1; export DEMO_COLOUR; fi; $(on_a_cluster) $(DEMO)

bench: tools package
	@[ "$(RUNS)" = 0 ] || $(rebuilds)
	@[ "$(RUNS)" = 0 ] || $(many)
	@scripts/bench cluster $(on_a_cluster) $(CLUSTER_BENCH)
	@scripts/bench
else
demo: WORLD := demo
demo: ready
	@if [ -t 1 ]; then DEMO_COLOUR=1; export DEMO_COLOUR; fi; $(in_the_world) $(DEMO)

bench: ready
	@scripts/bench recovery env $(in_the_world) $(BENCH)
	@scripts/bench backup env $(in_the_world) $(BACKUP_BENCH)
	@scripts/bench log env $(in_the_world) $(LOG_BENCH)
	@scripts/bench keys env $(in_the_world) $(KEYS_BENCH)
	@$(move)
	@[ $(FLEET) = 0 ] || $(fleet)
	@scripts/bench
endif

bench-rebuild: tools package
	@$(rebuilds)
	@scripts/bench

bench-many: tools package
	@$(many)
	@scripts/bench

bench-backup: ready
	@scripts/bench backup env $(in_the_world) $(BACKUP_BENCH)
	@scripts/bench

bench-fleet: ready
	@$(fleet)
	@scripts/bench

bench-log: ready
	@scripts/bench log env $(in_the_world) $(LOG_BENCH)
	@scripts/bench

bench-keys: ready
	@scripts/bench keys env $(in_the_world) $(KEYS_BENCH)
	@scripts/bench

move = e2e/binaries/ensure.sh steady >/dev/null && e2e/binaries/ensure.sh --for cluster kubectl >/dev/null && \
  scripts/bench move env $(in_the_world) $(MOVE_BENCH)
bench-move: ready
	@$(move)
	@scripts/bench

picture:
	@python3 -m venv target/picture && target/picture/bin/pip install -q rich==14.2.0
	@DEMO_COLOUR=1 $(MAKE) --no-print-directory demo | tee target/picture/recording
	@target/picture/bin/python scripts/picture target/picture/recording docs/demo.svg

histories: ready
	@REQUORUM_BIN="$$(cat $(BIN_FILE))" e2e/binaries/ensure.sh check-history >/dev/null
	@REQUORUM_WORLD_LOGS=target/histories/logs $(in_the_world) dev.requorum.e2e.hunt.Histories

chaos: ready
	@REQUORUM_WORLD_LOGS=target/chaos/logs $(in_the_world) dev.requorum.e2e.hunt.Chaos

crashpoints: ready
	@REQUORUM_WORLD_LOGS=target/crashpoints/logs $(in_the_world) dev.requorum.e2e.hunt.CrashHunt

# In which steps the operators of both earlier formats end (docs/decisions/0019-stored-formats.md). Others are over within a turn, and
# were never stored.
FORCE := ForceNewCluster/
FORMAT_1 := $(addprefix Restore/,Detecting Fence Stop Restore Adopt ScalingOut Completed) \
  $(addprefix $(FORCE),Fence Preserve RewriteState Arm Verify Disarm VerifyAgain ScalingOut Completed)
FORMAT_2 := $(addprefix Restore/,Detecting Fence Stop Restore Adopt ScalingOut Completed Restore/tls Adopt/tls) \
  $(addprefix $(FORCE),Fence Stop Restore Adopt Disarm ScalingOut Completed Disarm/tls)
upgrades_from = release=$$(scripts/earlier-release $1) && REQUORUM_WORLD_LOGS=target/upgrades/logs \
  $(in_the_world) dev.requorum.e2e.hunt.Upgrade "$$release" $2

UPGRADE_IN ?= $(FORMAT_2)

upgrades: ready
ifdef UPGRADE_FROM
	@$(call upgrades_from,$(UPGRADE_FROM),$(UPGRADE_IN))
else
	@$(call upgrades_from,99eef6f,$(FORMAT_1))
	@$(call upgrades_from,47f6296,$(FORMAT_2))
	@release=$$(scripts/earlier-release 264cc784) && REQUORUM_WORLD_LOGS=target/upgrades/logs \
	  $(in_the_world) dev.requorum.e2e.hunt.UpgradeWithUsers "$$release"
endif

smallest: ready
	@scripts/smallest

install-library: tools
	@scripts/maven target/library.log install -T2 -Plibrary -DskipTests -Dspotless.check.skip -am -pl recovery-testkit,adapter-jetcd,adapter-fabric8

release: tools
	@scripts/release

image: $(IMAGE_TAR)

$(IMAGE_TAR): $(SOURCES) $(shell find operator-app/src/main/image scripts/image -type f)
	@scripts/check-tools build
	@scripts/maven target/image.log package -Pimage -pl operator-app -am -DskipTests
	@scripts/image/check $@

check: tools
	@scripts/check

test: world-tools
	@scripts/test

scenarios: world-tools binaries
	@for program in age azurite fake-gcs-server garage prometheus helm docker-registry health steady; do e2e/binaries/ensure.sh $$program >/dev/null || true; done
	@e2e/binaries/ensure.sh --for cluster kubectl >/dev/null || true
	@e2e/binaries/ensure.sh --for versions etcd etcdctl etcdutl >/dev/null || true
	@scripts/example all
	@rm -rf */target/surefire-reports $(E2E)/cluster
	@REQUORUM_BIN="$$(cat $(BIN_FILE))" scripts/maven target/scenarios.log test -pl e2e -am -Dspotless.check.skip -Dmaven.test.failure.ignore \
	  -Dgroups=assurance -DexcludedGroups=none '-Dscenario.groups=assurance | rule-off | prerequisite'
	@scripts/count-tests

ipv6: world-tools binaries
	@REQUORUM_NETWORK=ipv6 REQUORUM_BIN="$$(cat $(BIN_FILE))" scripts/maven target/ipv6.log test -pl e2e -am -Dspotless.check.skip \
	  -Dscenario.groups=assurance -Dtest=Ipv6Test -Dsurefire.failIfNoSpecifiedTests=false

recipes: tools
	@for program in lock patroni postgres; do e2e/binaries/ensure.sh $$program >/dev/null || true; done
	@TESTS="$${TESTS:-*RecipeTest}" scripts/on-cluster scripts/e2e

year: tools
	@SCENARIOS=year CA_OVERLAP=20s scripts/on-cluster scripts/beside-release f62bfdcd scripts/e2e

cluster:
	@e2e/cluster/up.sh

cluster-down:
	@e2e/cluster/down.sh

cluster-tools:
	@e2e/cluster/tools.sh

e2e: tools
	@scripts/on-cluster scripts/e2e

# Maven fails below the thresholds, which recovery-core/pom.xml names.
coverage: tools
	@scripts/maven target/coverage.log verify -Pcoverage -pl recovery-core -am
	@scripts/coverage

mutation: tools
	@scripts/maven target/mutation.log process-test-classes -Pmutation -pl recovery-core -am $(if $(CLASSES),'-Dmutated.classes=$(CLASSES)')
	@$(if $(CLASSES),scripts/mutants --list,scripts/mutants)

API_OF ?= 20269f0 264cc784 f62bfdcd

api: tools package
	@for release in $(API_OF); do scripts/api-check $$release || exit; done

assurance:
	@scripts/assurance

sim: tools
	@scripts/sim stories

disks: tools
	@scripts/disks

sim-faults: tools
	@scripts/sim faults

sim-neighbors: tools
	@scripts/sim neighbors

sim-guided: tools
	@scripts/sim guided

sim-decisions: tools
	@scripts/sim decisions

sim-mutants: tools
	@scripts/sim mutants

format: tools
	@scripts/maven target/format.log spotless:apply -pl '!bom'

lint: tools
	@scripts/maven target/format.log spotless:check -fae -pl '!bom'
	@rm -rf */target/classes */target/test-classes $(CLASSPATH_FILE)
	@scripts/maven target/lint.log package -T2 -Plint -DskipTests

clean:
	@rm -rf target */target
	@echo 'clean: done'
