# Generated from deploy/base by deploy/generate.sh. Change it there.
# Needs Kubernetes 1.31 or newer. Deleting the CustomResourceDefinitions in here deletes every EtcdCluster: see docs/get-started.md.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/component: data
    app.kubernetes.io/name: requorum
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: requorum
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/component: definition
    app.kubernetes.io/name: requorum
  name: etcdbackups.operator.etcd.io
spec:
  group: operator.etcd.io
  names:
    kind: EtcdBackup
    plural: etcdbackups
    singular: etcdbackup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .spec.clusterRef
      name: Cluster
      priority: 0
      type: string
    - jsonPath: .status.message
      name: Message
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: Phase
      priority: 0
      type: string
    - jsonPath: .status.stored.bytes
      name: Bytes
      priority: 1
      type: integer
    - jsonPath: .status.stored.etcdVersion
      name: Etcd
      priority: 1
      type: string
    - jsonPath: .status.stored.file
      name: File
      priority: 1
      type: string
    - jsonPath: .status.stored.revision
      name: Revision
      priority: 0
      type: integer
    - jsonPath: .status.stored.takenAt
      name: Taken
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              clusterRef:
                description: The name of an EtcdCluster in the same namespace. Immutable.
                maxLength: 50
                pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                type: string
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: 'spec.clusterRef is immutable: create another EtcdBackup'
              rule: self.clusterRef == oldSelf.clusterRef
          status:
            default:
              observedGeneration: 0
            properties:
              conditions:
                description: Ready, and Stalled if it has failed.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              message:
                description: What it waits for or does, what was stored, or why it
                  failed.
                type: string
              observedGeneration:
                description: The generation of the manifest that the operator observed
                  last.
                type: integer
              phase:
                description: Pending, Running, Succeeded or Failed. The last two are
                  final.
                type: string
              stored:
                description: The backup.
                properties:
                  bytes:
                    description: The size of the file in bytes.
                    type: integer
                  corruptMembers:
                    description: The voters whose data differed from that of the majority.
                    items:
                      type: string
                    type: array
                  databaseBytes:
                    description: The size of the snapshot in bytes, once it is unpacked.
                    type: integer
                  destination:
                    description: spec.backup.destination as it was when the backup
                      was made.
                    x-kubernetes-preserve-unknown-fields: true
                  etcdVersion:
                    description: The version of etcd that restored it.
                    type: string
                  file:
                    description: Where it is in the bucket.
                    type: string
                  keySecret:
                    description: The Secret that had its key when it was made. Absent
                      if it is not encrypted.
                    type: string
                  logProof:
                    description: What it found when it replayed the log onto a former
                      backup.
                    properties:
                      after:
                        description: The revision of the former backup.
                        type: integer
                      at:
                        description: Nothing that was written later is in the new
                          backup.
                        type: string
                      result:
                        description: Proven, NotProven or Broken.
                        type: string
                      why:
                        description: Why the log is not proven, or what is broken.
                        type: string
                    type: object
                  mayBeWrong:
                    description: True if it was not compared and hashes differed.
                      A rebuild from it needs an approval.
                    type: boolean
                  notCompared:
                    description: Why no majority of the voters confirmed its data.
                      Absent if one did.
                    type: string
                  revision:
                    description: The last revision in it.
                    type: integer
                  takenAt:
                    description: Everything that was written before is in it.
                    type: string
                  timeline:
                    description: The directory of the log that can continue it.
                    type: string
                type: object
            type: object
        type: object
        x-kubernetes-validations:
        - message: 'spec is required, such as {clusterRef: demo}'
          rule: has(self.spec)
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/component: definition
    app.kubernetes.io/name: requorum
  name: etcdclusters.operator.etcd.io
spec:
  group: operator.etcd.io
  names:
    kind: EtcdCluster
    plural: etcdclusters
    singular: etcdcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.size
      name: Size
      priority: 0
      type: integer
    - jsonPath: .status.readyReplicas
      name: Ready
      priority: 0
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      priority: 0
      type: string
    - jsonPath: .status.conditions[?(@.type=="Progressing")].reason
      name: Status
      priority: 0
      type: string
    - jsonPath: .status.currentVersion
      name: Version
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              auth:
                description: Turns on etcd's authentication, and says who may have
                  EtcdUsers. It can be added to an existing cluster, but not removed.
                properties:
                  clientCertificates:
                    description: Whether members with spec.tls demand a certificate
                      from clients. If not, users log in with a password. Peers always
                      need a certificate. The default is true.
                    type: boolean
                  enabled:
                    description: Whether etcd's authentication is on. The default
                      is true.
                    type: boolean
                  namespaces:
                    description: The namespaces that may have EtcdUsers of this cluster.
                      Its own may have them on all keys, unless it is listed.
                    items:
                      properties:
                        name:
                          description: The name of the namespace.
                          pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          type: string
                        prefixes:
                          description: Each prefix that one of its users asks for
                            must begin with one of these. The empty one allows all
                            keys.
                          items:
                            maxLength: 1024
                            type: string
                          maxItems: 64
                          type: array
                      required:
                      - name
                      - prefixes
                      type: object
                    maxItems: 1000
                    type: array
                  rootPasswordSecret:
                    description: A Secret with the password of etcd's user root in
                      the key password. The operator logs in with it where members
                      refuse it, because authentication was turned on by hand.
                    maxLength: 253
                    minLength: 1
                    type: string
                type: object
              backup:
                description: Backups of the data, each proven by restoring it.
                properties:
                  compression:
                    description: gzip, which is the default, or zstd, which is faster.
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - message: spec.backup.compression must be gzip or zstd
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self
                        in ['gzip', 'zstd']
                  continuous:
                    description: With it, a log of all writes is stored between the
                      backups.
                    properties:
                      every:
                        default: 5s
                        description: How long a write waits before it is stored. From
                          1s to 5m.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: spec.backup.continuous.every must be from 1s to
                            5m, such as 5s
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$')
                            && [int('0' + self.find('^[0-9]+d').replace('d', ''))
                            * 86400 + duration('0s' + self.substring(self.indexOf('d')
                            + 1)).getSeconds()].all(seconds, seconds >= 1 && seconds
                            <= 300)
                    type: object
                  destination:
                    description: Where backups are kept.
                    properties:
                      azure:
                        properties:
                          account:
                            description: The storage account.
                            pattern: ^[a-z0-9]{3,24}$
                            type: string
                          container:
                            maxLength: 255
                            type: string
                            x-kubernetes-validations:
                            - message: must be only the name, such as etcd-backups.
                                Give a directory in prefix, and a server in endpoint
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                          endpoint:
                            description: The URL of the account, if it is not https://<account>.blob.core.windows.net.
                            maxLength: 258
                            type: string
                            x-kubernetes-validations:
                            - message: must be the URL of a server, such as https://storage.example.com:9000
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                || !self.contains('://'))
                        required:
                        - account
                        - container
                        type: object
                      gcs:
                        properties:
                          bucket:
                            maxLength: 255
                            type: string
                            x-kubernetes-validations:
                            - message: must be only the name, such as etcd-backups.
                                Give a directory in prefix, and a server in endpoint
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                          endpoint:
                            description: The URL of the service, if it is not https://storage.googleapis.com.
                            maxLength: 258
                            type: string
                            x-kubernetes-validations:
                            - message: must be the URL of a server, such as https://storage.example.com:9000
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                || !self.contains('://'))
                        required:
                        - bucket
                        type: object
                      prefix:
                        description: A directory in the bucket, such as prod.
                        maxLength: 200
                        pattern: ^([a-zA-Z0-9_][a-zA-Z0-9._-]*/?){0,16}$
                        type: string
                      provider:
                        description: s3 for S3 and all that speak its protocol, gcs
                          for Google Cloud Storage, azure for Azure Blob Storage,
                          or volume for a claim.
                        pattern: ^(s3|gcs|azure|volume)$
                        type: string
                      proxy:
                        description: An HTTP proxy through which the bucket is reached.
                        pattern: ^(https?://[^\s]{1,250})?$
                        type: string
                      s3:
                        properties:
                          bucket:
                            maxLength: 255
                            type: string
                            x-kubernetes-validations:
                            - message: must be only the name, such as etcd-backups.
                                Give a directory in prefix, and a server in endpoint
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                          caSecret:
                            description: A Secret with the CA of the endpoint in ca.crt,
                              if it is not a public one.
                            maxLength: 253
                            type: string
                          endpoint:
                            description: The URL of a service other than Amazon's,
                              such as https://minio.example.com.
                            maxLength: 258
                            type: string
                            x-kubernetes-validations:
                            - message: must be the URL of a server, such as https://storage.example.com:9000
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                || !self.contains('://'))
                          forcePathStyle:
                            description: Whether the bucket is in the path of URLs
                              and not in their host name. Many services besides Amazon's
                              need this. It is always so for an IP address, and for
                              a bucket with a dot.
                            type: boolean
                          region:
                            description: The default is us-east-1.
                            maxLength: 64
                            type: string
                        required:
                        - bucket
                        type: object
                      secretRef:
                        description: 'A Secret with the keys. For s3: AWS_ACCESS_KEY_ID
                          and AWS_SECRET_ACCESS_KEY. For gcs: credentials.json. For
                          azure: AZBLOB_ACCOUNT_KEY.'
                        properties:
                          name:
                            type: string
                        type: object
                      serviceAccountName:
                        description: A ServiceAccount with an identity of the cloud,
                          which needs no keys. It is used if there is no secretRef.
                        maxLength: 253
                        type: string
                      volume:
                        properties:
                          claimName:
                            description: A PersistentVolumeClaim in the namespace
                              of the cluster.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - claimName
                        type: object
                    required:
                    - provider
                    type: object
                    x-kubernetes-validations:
                    - message: 'a destination must have the field that its provider
                        names, such as {provider: s3, s3: {bucket: etcd-backups, region:
                        eu-central-1}}'
                      rule: self.provider == 's3' && has(self.s3) || self.provider
                        == 'gcs' && has(self.gcs) || self.provider == 'azure' && has(self.azure)
                        || self.provider == 'volume' && has(self.volume)
                    - message: 'a destination needs secretRef, such as {name: s3},
                        or the serviceAccountName of an identity that may use the
                        bucket'
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self.provider
                        == 'volume' || has(self.serviceAccountName) && self.serviceAccountName
                        != '' || has(self.secretRef) && has(self.secretRef.name) &&
                        self.secretRef.name != ''
                  encryption:
                    description: With it, backups are encrypted with age.
                    properties:
                      secretRef:
                        description: A Secret with files of age-keygen. The one in
                          key.txt encrypts, and all of them decrypt.
                        properties:
                          name:
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: 'encryption.secretRef must name a Secret, such
                            as {name: backup-key}'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || has(self.name)
                            && self.name != ''
                    required:
                    - secretRef
                    type: object
                  every:
                    default: 1h
                    description: How often a backup is made. From 1m to 30d.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: spec.backup.every must be from 1m to 30d, such as 1h
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self
                        == '' || self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$')
                        && [int('0' + self.find('^[0-9]+d').replace('d', '')) * 86400
                        + duration('0s' + self.substring(self.indexOf('d') + 1)).getSeconds()].all(seconds,
                        seconds >= 60 && seconds <= 2592000)
                  retention:
                    default: 30d
                    description: 'How long backups are kept: all of the last day,
                      then one of each day. The newest three always stay. From 1d
                      to 3650d.'
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: spec.backup.retention must be from 1d to 3650d, such
                        as 30d
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self
                        == '' || self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$')
                        && [int('0' + self.find('^[0-9]+d').replace('d', '')) * 86400
                        + duration('0s' + self.substring(self.indexOf('d') + 1)).getSeconds()].all(seconds,
                        seconds >= 86400 && seconds <= 315360000)
                required:
                - destination
                type: object
                x-kubernetes-validations:
                - message: 'spec.backup.continuous needs a destination with the provider
                    s3, gcs or azure: its pod would keep a claim from all others'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() && self == oldSelf.value() || !has(self.continuous)
                    || self.destination.provider != 'volume'
              bootstrap:
                description: The data that a new cluster starts with. It counts only
                  while no member has data, so it can stay in the manifest.
                properties:
                  backup:
                    description: The newest backup of a cluster.
                    properties:
                      at:
                        description: A time such as 2026-12-23T09:14:07Z. The continuous
                          log is replayed up to it.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: 'spec.bootstrap.backup.at must be a time such as
                            2026-12-23T09:14:07Z. CST, CDT, IST and PST name several
                            zones: use an offset such as -06:00'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.matches('(?i)^([+-]?[0-9]{4,}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T
                            ]([01][0-9]|2[0-4])(:[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?)?
                            ?(([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}
                            ([A-Z]{3,5}|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}))|((MON|TUE|WED|THU|FRI|SAT|SUN),?
                            +)?((JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)
                            +(0?[1-9]|[12][0-9]|3[01])|(0?[1-9]|[12][0-9]|3[01]) (JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC))
                            +([0-9]{4} +(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                            [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                            [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)
                            [0-9]{4}))$')
                      before:
                        description: A time such as 2026-12-23T09:00:00Z. Backups
                          that were taken later do not count.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: 'spec.bootstrap.backup.before must be a time such
                            as 2026-12-23T09:00:00Z. CST, CDT, IST and PST name several
                            zones: use an offset such as -06:00'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.matches('(?i)^([+-]?[0-9]{4,}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T
                            ]([01][0-9]|2[0-4])(:[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?)?
                            ?(([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}
                            ([A-Z]{3,5}|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}))|((MON|TUE|WED|THU|FRI|SAT|SUN),?
                            +)?((JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)
                            +(0?[1-9]|[12][0-9]|3[01])|(0?[1-9]|[12][0-9]|3[01]) (JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC))
                            +([0-9]{4} +(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                            [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                            [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)
                            [0-9]{4}))$')
                      cluster:
                        description: The name of the cluster that was backed up.
                        maxLength: 50
                        minLength: 1
                        type: string
                      destination:
                        description: Where it is. The default is spec.backup.destination.
                        properties:
                          azure:
                            properties:
                              account:
                                description: The storage account.
                                pattern: ^[a-z0-9]{3,24}$
                                type: string
                              container:
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must be only the name, such as etcd-backups.
                                    Give a directory in prefix, and a server in endpoint
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                              endpoint:
                                description: The URL of the account, if it is not
                                  https://<account>.blob.core.windows.net.
                                maxLength: 258
                                type: string
                                x-kubernetes-validations:
                                - message: must be the URL of a server, such as https://storage.example.com:9000
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                    || !self.contains('://'))
                            required:
                            - account
                            - container
                            type: object
                          gcs:
                            properties:
                              bucket:
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must be only the name, such as etcd-backups.
                                    Give a directory in prefix, and a server in endpoint
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                              endpoint:
                                description: The URL of the service, if it is not
                                  https://storage.googleapis.com.
                                maxLength: 258
                                type: string
                                x-kubernetes-validations:
                                - message: must be the URL of a server, such as https://storage.example.com:9000
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                    || !self.contains('://'))
                            required:
                            - bucket
                            type: object
                          prefix:
                            description: A directory in the bucket, such as prod.
                            maxLength: 200
                            pattern: ^([a-zA-Z0-9_][a-zA-Z0-9._-]*/?){0,16}$
                            type: string
                          provider:
                            description: s3 for S3 and all that speak its protocol,
                              gcs for Google Cloud Storage, azure for Azure Blob Storage,
                              or volume for a claim.
                            pattern: ^(s3|gcs|azure|volume)$
                            type: string
                          proxy:
                            description: An HTTP proxy through which the bucket is
                              reached.
                            pattern: ^(https?://[^\s]{1,250})?$
                            type: string
                          s3:
                            properties:
                              bucket:
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must be only the name, such as etcd-backups.
                                    Give a directory in prefix, and a server in endpoint
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                              caSecret:
                                description: A Secret with the CA of the endpoint
                                  in ca.crt, if it is not a public one.
                                maxLength: 253
                                type: string
                              endpoint:
                                description: The URL of a service other than Amazon's,
                                  such as https://minio.example.com.
                                maxLength: 258
                                type: string
                                x-kubernetes-validations:
                                - message: must be the URL of a server, such as https://storage.example.com:9000
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                    || !self.contains('://'))
                              forcePathStyle:
                                description: Whether the bucket is in the path of
                                  URLs and not in their host name. Many services besides
                                  Amazon's need this. It is always so for an IP address,
                                  and for a bucket with a dot.
                                type: boolean
                              region:
                                description: The default is us-east-1.
                                maxLength: 64
                                type: string
                            required:
                            - bucket
                            type: object
                          secretRef:
                            description: 'A Secret with the keys. For s3: AWS_ACCESS_KEY_ID
                              and AWS_SECRET_ACCESS_KEY. For gcs: credentials.json.
                              For azure: AZBLOB_ACCOUNT_KEY.'
                            properties:
                              name:
                                type: string
                            type: object
                          serviceAccountName:
                            description: A ServiceAccount with an identity of the
                              cloud, which needs no keys. It is used if there is no
                              secretRef.
                            maxLength: 253
                            type: string
                          volume:
                            properties:
                              claimName:
                                description: A PersistentVolumeClaim in the namespace
                                  of the cluster.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - claimName
                            type: object
                        required:
                        - provider
                        type: object
                        x-kubernetes-validations:
                        - message: 'a destination must have the field that its provider
                            names, such as {provider: s3, s3: {bucket: etcd-backups,
                            region: eu-central-1}}'
                          rule: self.provider == 's3' && has(self.s3) || self.provider
                            == 'gcs' && has(self.gcs) || self.provider == 'azure'
                            && has(self.azure) || self.provider == 'volume' && has(self.volume)
                        - message: 'a destination needs secretRef, such as {name:
                            s3}, or the serviceAccountName of an identity that may
                            use the bucket'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.provider
                            == 'volume' || has(self.serviceAccountName) && self.serviceAccountName
                            != '' || has(self.secretRef) && has(self.secretRef.name)
                            && self.secretRef.name != ''
                      emptyIfNone:
                        description: Whether the cluster starts empty if the destination
                          has no file of that cluster at all. The default is false.
                        type: boolean
                      encryption:
                        description: Its key, if that is not in the Secret of spec.backup.encryption.
                        properties:
                          secretRef:
                            description: A Secret with files of age-keygen. The one
                              in key.txt encrypts, and all of them decrypt.
                            properties:
                              name:
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: 'encryption.secretRef must name a Secret, such
                                as {name: backup-key}'
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || has(self.name) && self.name != ''
                        required:
                        - secretRef
                        type: object
                      namespace:
                        description: Its namespace. The default is that of this cluster.
                        maxLength: 63
                        type: string
                      revision:
                        description: The continuous log is replayed up to this revision.
                        type: integer
                        x-kubernetes-validations:
                        - message: spec.bootstrap.backup.revision must be 1 or more,
                            such as 4711
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self
                            >= 1
                    required:
                    - cluster
                    type: object
                    x-kubernetes-validations:
                    - message: spec.bootstrap.backup must have only one of before,
                        at and revision
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || [has(self.before),
                        has(self.at), has(self.revision)].filter(given, given).size()
                        <= 1
                  etcd:
                    description: An etcd that runs.
                    properties:
                      endpoints:
                        description: The client URL of one member, such as http://old-etcd:2379.
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 1
                        minItems: 1
                        type: array
                        x-kubernetes-validations:
                        - message: spec.bootstrap.etcd.endpoints must have one URL,
                            such as http://old-etcd:2379
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(url,
                            url.matches('^https?://[^[:space:],]+$'))
                      secretRef:
                        description: A Secret with ETCDCTL_USER and ETCDCTL_PASSWORD,
                          or with tls.crt, tls.key and ca.crt for an https URL.
                        properties:
                          name:
                            type: string
                        type: object
                    required:
                    - endpoints
                    type: object
                  join:
                    description: An etcd that runs, and keeps serving. The members
                      join it, and take the place of its own.
                    properties:
                      endpoints:
                        description: Client URLs of that etcd, such as http://etcd.shop.svc:2379.
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 9
                        minItems: 1
                        type: array
                        x-kubernetes-validations:
                        - message: spec.bootstrap.join.endpoints must have URLs with
                            a host and a port, such as http://etcd.shop.svc:2379
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(url,
                            url.matches('^https?://[a-zA-Z0-9.-]+:[0-9]{1,5}$'))
                      goBack:
                        description: Whether the new members leave that etcd again.
                          It has no effect after the last old member has left.
                        type: boolean
                      secretRef:
                        description: A Secret with the password of root in ETCDCTL_PASSWORD,
                          password or etcd-root-password. ETCDCTL_USER or username
                          names another user with the role root.
                        properties:
                          name:
                            type: string
                        type: object
                    required:
                    - endpoints
                    type: object
                  snapshot:
                    description: A snapshot that somebody made, such as with etcdctl.
                    properties:
                      destination:
                        description: Where it is. The default is spec.backup.destination.
                        properties:
                          azure:
                            properties:
                              account:
                                description: The storage account.
                                pattern: ^[a-z0-9]{3,24}$
                                type: string
                              container:
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must be only the name, such as etcd-backups.
                                    Give a directory in prefix, and a server in endpoint
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                              endpoint:
                                description: The URL of the account, if it is not
                                  https://<account>.blob.core.windows.net.
                                maxLength: 258
                                type: string
                                x-kubernetes-validations:
                                - message: must be the URL of a server, such as https://storage.example.com:9000
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                    || !self.contains('://'))
                            required:
                            - account
                            - container
                            type: object
                          gcs:
                            properties:
                              bucket:
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must be only the name, such as etcd-backups.
                                    Give a directory in prefix, and a server in endpoint
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                              endpoint:
                                description: The URL of the service, if it is not
                                  https://storage.googleapis.com.
                                maxLength: 258
                                type: string
                                x-kubernetes-validations:
                                - message: must be the URL of a server, such as https://storage.example.com:9000
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                    || !self.contains('://'))
                            required:
                            - bucket
                            type: object
                          prefix:
                            description: A directory in the bucket, such as prod.
                            maxLength: 200
                            pattern: ^([a-zA-Z0-9_][a-zA-Z0-9._-]*/?){0,16}$
                            type: string
                          provider:
                            description: s3 for S3 and all that speak its protocol,
                              gcs for Google Cloud Storage, azure for Azure Blob Storage,
                              or volume for a claim.
                            pattern: ^(s3|gcs|azure|volume)$
                            type: string
                          proxy:
                            description: An HTTP proxy through which the bucket is
                              reached.
                            pattern: ^(https?://[^\s]{1,250})?$
                            type: string
                          s3:
                            properties:
                              bucket:
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must be only the name, such as etcd-backups.
                                    Give a directory in prefix, and a server in endpoint
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')
                              caSecret:
                                description: A Secret with the CA of the endpoint
                                  in ca.crt, if it is not a public one.
                                maxLength: 253
                                type: string
                              endpoint:
                                description: The URL of a service other than Amazon's,
                                  such as https://minio.example.com.
                                maxLength: 258
                                type: string
                                x-kubernetes-validations:
                                - message: must be the URL of a server, such as https://storage.example.com:9000
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.matches('^[^[:space:]]*$') && (self.matches('^https?://.')
                                    || !self.contains('://'))
                              forcePathStyle:
                                description: Whether the bucket is in the path of
                                  URLs and not in their host name. Many services besides
                                  Amazon's need this. It is always so for an IP address,
                                  and for a bucket with a dot.
                                type: boolean
                              region:
                                description: The default is us-east-1.
                                maxLength: 64
                                type: string
                            required:
                            - bucket
                            type: object
                          secretRef:
                            description: 'A Secret with the keys. For s3: AWS_ACCESS_KEY_ID
                              and AWS_SECRET_ACCESS_KEY. For gcs: credentials.json.
                              For azure: AZBLOB_ACCOUNT_KEY.'
                            properties:
                              name:
                                type: string
                            type: object
                          serviceAccountName:
                            description: A ServiceAccount with an identity of the
                              cloud, which needs no keys. It is used if there is no
                              secretRef.
                            maxLength: 253
                            type: string
                          volume:
                            properties:
                              claimName:
                                description: A PersistentVolumeClaim in the namespace
                                  of the cluster.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - claimName
                            type: object
                        required:
                        - provider
                        type: object
                        x-kubernetes-validations:
                        - message: 'a destination must have the field that its provider
                            names, such as {provider: s3, s3: {bucket: etcd-backups,
                            region: eu-central-1}}'
                          rule: self.provider == 's3' && has(self.s3) || self.provider
                            == 'gcs' && has(self.gcs) || self.provider == 'azure'
                            && has(self.azure) || self.provider == 'volume' && has(self.volume)
                        - message: 'a destination needs secretRef, such as {name:
                            s3}, or the serviceAccountName of an identity that may
                            use the bucket'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.provider
                            == 'volume' || has(self.serviceAccountName) && self.serviceAccountName
                            != '' || has(self.secretRef) && has(self.secretRef.name)
                            && self.secretRef.name != ''
                      encryption:
                        description: Its key, if that is not in the Secret of spec.backup.encryption.
                        properties:
                          secretRef:
                            description: A Secret with files of age-keygen. The one
                              in key.txt encrypts, and all of them decrypt.
                            properties:
                              name:
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: 'encryption.secretRef must name a Secret, such
                                as {name: backup-key}'
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || has(self.name) && self.name != ''
                        required:
                        - secretRef
                        type: object
                      file:
                        description: Its path in the destination. It may be packed
                          with gzip, zstd, zip or tar.
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                    - file
                    type: object
                  volumes:
                    description: The data on the claims of this cluster, which are
                      copies of another one's.
                    properties:
                      ordinal:
                        description: The ordinal of the member whose copy is used.
                          The default is 0.
                        type: integer
                    type: object
                type: object
                x-kubernetes-validations:
                - message: spec.bootstrap must have exactly one of backup, snapshot,
                    etcd, volumes and join
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() && self == oldSelf.value() || [has(self.backup),
                    has(self.snapshot), has(self.etcd), has(self.volumes), has(self.join)].filter(given,
                    given).size() == 1
              clientService:
                description: Settings of the Service <name>-client.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations of the Service.
                    type: object
                  labels:
                    additionalProperties:
                      type: string
                    description: More labels of the Service.
                    type: object
                  type:
                    description: 'The type of the Service: ClusterIP, the default,
                      NodePort or LoadBalancer.'
                    pattern: ^(ClusterIP|NodePort|LoadBalancer)$
                    type: string
                type: object
              compaction:
                description: How much history etcd keeps. Without it, all is kept
                  until a client compacts.
                properties:
                  keep:
                    description: For how long former values are kept at least. From
                      1s to 720h.
                    maxLength: 16
                    minLength: 2
                    pattern: ^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: spec.compaction.keep must be from 1s to 720h
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || duration(self)
                        >= duration('1s') && duration(self) <= duration('720h')
                  revisions:
                    description: How many revisions are kept at least. etcd compacts
                      the others every five minutes.
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'spec.compaction must have exactly one of keep and revisions,
                    such as {keep: 1h}'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() && self == oldSelf.value() || has(self.keep)
                    != has(self.revisions)
              etcdOptions:
                description: More command-line options of etcd. Options that the operator
                  sets itself are refused.
                items:
                  maxLength: 1024
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-validations:
                - message: spec.etcdOptions names an option that the operator sets
                    itself
                  messageExpression: '''spec.etcdOptions must not set '' + self.filter(o,
                    o.matches(''^--?(name|data-dir|wal-dir|config-file|initial-[a-z-]+|listen-peer-urls|listen-client-urls|listen-client-http-urls|advertise-[a-z-]+|force-new-cluster[a-z-]*|discovery[a-z-]*|strict-reconfig-check|proxy[a-z-]*|cert-file|key-file|client-[a-z-]+|trusted-ca-file|auto-tls|peer-[a-z-]+|self-signed-cert-validity)([=
                    ].*)?$''))[0] + '': the operator sets it itself'''
                  rule: '!self.exists(o, o.matches(''^--?(name|data-dir|wal-dir|config-file|initial-[a-z-]+|listen-peer-urls|listen-client-urls|listen-client-http-urls|advertise-[a-z-]+|force-new-cluster[a-z-]*|discovery[a-z-]*|strict-reconfig-check|proxy[a-z-]*|cert-file|key-file|client-[a-z-]+|trusted-ca-file|auto-tls|peer-[a-z-]+|self-signed-cert-validity)([=
                    ].*)?$''))'
              imageRegistry:
                description: The image without its tag. The default is a setting of
                  the operator.
                pattern: ^[a-zA-Z0-9][a-zA-Z0-9._:/-]{0,250}$
                type: string
              networkPolicy:
                description: Creates the NetworkPolicy <name>-members, which limits
                  who can connect to the members.
                properties:
                  clients:
                    description: Who may connect to port 2379, as in the field from
                      of a NetworkPolicy. The operator and the pods that back up or
                      restore this cluster always may.
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-validations:
                    - message: 'spec.networkPolicy.clients must have either selectors
                        or an ipBlock in each entry, such as [{podSelector: {matchLabels:
                        {app: shop}}}]'
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(one,
                        has(one.ipBlock) != (has(one.podSelector) || has(one.namespaceSelector)))
                  metrics:
                    description: Who may read metrics at port 2381. Without spec.tls,
                      members serve them only at port 2379, so add Prometheus to clients
                      instead.
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-validations:
                    - message: 'spec.networkPolicy.metrics must have either selectors
                        or an ipBlock in each entry, such as [{podSelector: {matchLabels:
                        {app: shop}}}]'
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(one,
                        has(one.ipBlock) != (has(one.podSelector) || has(one.namespaceSelector)))
                type: object
              paused:
                description: Neither change nor recover the cluster. Its status, backups
                  and certificates are still kept up.
                type: boolean
              podTemplate:
                description: Settings of the pods of the members.
                properties:
                  metadata:
                    description: Labels and annotations of the pods.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                    type: object
                  spec:
                    description: Where the pods may run and what they need. Each field
                      replaces the default of the operator.
                    properties:
                      affinity:
                        description: Without a podAntiAffinity the members prefer
                          different nodes.
                        properties:
                          nodeAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    preference:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                      type: object
                                    weight:
                                      type: integer
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                properties:
                                  nodeSelectorTerms:
                                    items:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                      type: object
                                    type: array
                                type: object
                            type: object
                          podAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                        matchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                        mismatchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                        namespaces:
                                          items:
                                            type: string
                                          type: array
                                        topologyKey:
                                          type: string
                                      type: object
                                    weight:
                                      type: integer
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      type: string
                                  type: object
                                type: array
                            type: object
                          podAntiAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                        matchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                        mismatchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                        namespaces:
                                          items:
                                            type: string
                                          type: array
                                        topologyKey:
                                          type: string
                                      type: object
                                    weight:
                                      type: integer
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      type: string
                                  type: object
                                type: array
                            type: object
                        type: object
                      env:
                        description: More variables for the container of etcd.
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            valueFrom:
                              properties:
                                configMapKeyRef:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      type: string
                                    optional:
                                      type: boolean
                                  type: object
                                fieldRef:
                                  properties:
                                    apiVersion:
                                      type: string
                                    fieldPath:
                                      type: string
                                  type: object
                                fileKeyRef:
                                  properties:
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                    path:
                                      type: string
                                    volumeName:
                                      type: string
                                  type: object
                                resourceFieldRef:
                                  properties:
                                    containerName:
                                      type: string
                                    divisor:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    resource:
                                      type: string
                                  type: object
                                secretKeyRef:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      type: string
                                    optional:
                                      type: boolean
                                  type: object
                              type: object
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-validations:
                        - message: each of spec.podTemplate.spec.env must have a name
                            such as GOMAXPROCS, and not POD_NAME, POD_NAMESPACE, ETCD_*
                            or ETCDCTL_*. Use spec.etcdOptions for the options of
                            etcd
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(e,
                            has(e.name) && !(e.name in ['', 'POD_NAME', 'POD_NAMESPACE'])
                            && !e.name.startsWith('ETCD_') && !e.name.startsWith('ETCDCTL_'))
                      imagePullSecrets:
                        description: Secrets for image registries that need a login.
                        items:
                          properties:
                            name:
                              type: string
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-validations:
                        - message: 'each of spec.podTemplate.spec.imagePullSecrets
                            must name a Secret, such as {name: registry-login}'
                          rule: self.all(s, has(s.name) && s.name != '')
                      nodeSelector:
                        additionalProperties:
                          type: string
                        type: object
                      priorityClassName:
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: spec.podTemplate.spec.priorityClassName must be
                            the name of a PriorityClass, such as high-priority
                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                      resources:
                        description: The requests and limits of the container of etcd.
                          The default requests 50m of CPU and 128Mi of memory, without
                          limits.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            maxProperties: 3
                            type: object
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            maxProperties: 3
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.resources must have quantities
                            in requests and limits, such as {cpu: 500m, memory: 1Gi}'
                          rule: '[has(self.requests) ? self.requests : {}, has(self.limits)
                            ? self.limits : {}].all(r, r.all(k, isQuantity(string(r[k]))))'
                        - message: 'spec.podTemplate.spec.resources.requests must
                            not be greater than limits, such as memory: 1Gi in both'
                          rule: '!has(self.requests) || !has(self.limits) || self.requests.all(k,
                            !(k in self.limits) || !isQuantity(string(self.requests[k]))
                            || !isQuantity(string(self.limits[k])) || quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))
                            <= 0)'
                      runAsPlatformUser:
                        description: With true, no pod of the cluster has a default
                          user or group. For a platform that assigns them, such as
                          OpenShift.
                        type: boolean
                      schedulerName:
                        type: string
                      securityContext:
                        description: The security context of the pods. By default
                          the members run as user and group 65532, to which their
                          volumes are given.
                        properties:
                          appArmorProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            type: object
                          fsGroup:
                            type: integer
                          fsGroupChangePolicy:
                            type: string
                          runAsGroup:
                            type: integer
                          runAsNonRoot:
                            type: boolean
                          runAsUser:
                            type: integer
                          seLinuxChangePolicy:
                            type: string
                          seLinuxOptions:
                            properties:
                              level:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              user:
                                type: string
                            type: object
                          seccompProfile:
                            properties:
                              localhostProfile:
                                type: string
                              type:
                                type: string
                            type: object
                          supplementalGroups:
                            items:
                              type: integer
                            type: array
                          supplementalGroupsPolicy:
                            type: string
                          sysctls:
                            items:
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                              type: object
                            type: array
                          windowsOptions:
                            properties:
                              gmsaCredentialSpec:
                                type: string
                              gmsaCredentialSpecName:
                                type: string
                              hostProcess:
                                type: boolean
                              runAsUserName:
                                type: string
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.podTemplate.spec.securityContext with runAsUser:
                            0 (root) must also have runAsNonRoot: false'
                          rule: '!has(self.runAsUser) || self.runAsUser != 0 || (has(self.runAsNonRoot)
                            && !self.runAsNonRoot)'
                      serviceAccountName:
                        description: Its token is not mounted.
                        type: string
                      sidecars:
                        description: 'Containers beside etcd. One with restartPolicy:
                          Always starts before etcd.'
                        items:
                          properties:
                            args:
                              items:
                                type: string
                              type: array
                            command:
                              items:
                                type: string
                              type: array
                            env:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        type: object
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                        type: object
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          optional:
                                            type: boolean
                                          path:
                                            type: string
                                          volumeName:
                                            type: string
                                        type: object
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: string
                                        type: object
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        type: object
                                    type: object
                                type: object
                              type: array
                            envFrom:
                              items:
                                properties:
                                  configMapRef:
                                    properties:
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    type: object
                                  prefix:
                                    type: string
                                  secretRef:
                                    properties:
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    type: object
                                type: object
                              type: array
                            image:
                              type: string
                            imagePullPolicy:
                              type: string
                            lifecycle:
                              properties:
                                postStart:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                              value:
                                                type: string
                                            type: object
                                          type: array
                                        path:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                        scheme:
                                          type: string
                                      type: object
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                      type: object
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                      type: object
                                  type: object
                                preStop:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                              value:
                                                type: string
                                            type: object
                                          type: array
                                        path:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                        scheme:
                                          type: string
                                      type: object
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                      type: object
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                      type: object
                                  type: object
                                stopSignal:
                                  type: string
                              type: object
                            livenessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                failureThreshold:
                                  type: integer
                                grpc:
                                  properties:
                                    port:
                                      type: integer
                                    service:
                                      type: string
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        type: object
                                      type: array
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                  type: object
                                initialDelaySeconds:
                                  type: integer
                                periodSeconds:
                                  type: integer
                                successThreshold:
                                  type: integer
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                  type: object
                                terminationGracePeriodSeconds:
                                  type: integer
                                timeoutSeconds:
                                  type: integer
                              type: object
                            name:
                              type: string
                            ports:
                              items:
                                properties:
                                  containerPort:
                                    type: integer
                                  hostIP:
                                    type: string
                                  hostPort:
                                    type: integer
                                  name:
                                    type: string
                                  protocol:
                                    type: string
                                type: object
                              type: array
                            readinessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                failureThreshold:
                                  type: integer
                                grpc:
                                  properties:
                                    port:
                                      type: integer
                                    service:
                                      type: string
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        type: object
                                      type: array
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                  type: object
                                initialDelaySeconds:
                                  type: integer
                                periodSeconds:
                                  type: integer
                                successThreshold:
                                  type: integer
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                  type: object
                                terminationGracePeriodSeconds:
                                  type: integer
                                timeoutSeconds:
                                  type: integer
                              type: object
                            resizePolicy:
                              items:
                                properties:
                                  resourceName:
                                    type: string
                                  restartPolicy:
                                    type: string
                                type: object
                              type: array
                            resources:
                              properties:
                                claims:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      request:
                                        type: string
                                    type: object
                                  type: array
                                limits:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                requests:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                              type: object
                            restartPolicy:
                              type: string
                            restartPolicyRules:
                              items:
                                properties:
                                  action:
                                    type: string
                                  exitCodes:
                                    properties:
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: integer
                                        type: array
                                    type: object
                                type: object
                              type: array
                            securityContext:
                              properties:
                                allowPrivilegeEscalation:
                                  type: boolean
                                appArmorProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                    type:
                                      type: string
                                  type: object
                                capabilities:
                                  properties:
                                    add:
                                      items:
                                        type: string
                                      type: array
                                    drop:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                privileged:
                                  type: boolean
                                procMount:
                                  type: string
                                readOnlyRootFilesystem:
                                  type: boolean
                                runAsGroup:
                                  type: integer
                                runAsNonRoot:
                                  type: boolean
                                runAsUser:
                                  type: integer
                                seLinuxOptions:
                                  properties:
                                    level:
                                      type: string
                                    role:
                                      type: string
                                    type:
                                      type: string
                                    user:
                                      type: string
                                  type: object
                                seccompProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                    type:
                                      type: string
                                  type: object
                                windowsOptions:
                                  properties:
                                    gmsaCredentialSpec:
                                      type: string
                                    gmsaCredentialSpecName:
                                      type: string
                                    hostProcess:
                                      type: boolean
                                    runAsUserName:
                                      type: string
                                  type: object
                              type: object
                            startupProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                failureThreshold:
                                  type: integer
                                grpc:
                                  properties:
                                    port:
                                      type: integer
                                    service:
                                      type: string
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        type: object
                                      type: array
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    scheme:
                                      type: string
                                  type: object
                                initialDelaySeconds:
                                  type: integer
                                periodSeconds:
                                  type: integer
                                successThreshold:
                                  type: integer
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                  type: object
                                terminationGracePeriodSeconds:
                                  type: integer
                                timeoutSeconds:
                                  type: integer
                              type: object
                            stdin:
                              type: boolean
                            stdinOnce:
                              type: boolean
                            terminationMessagePath:
                              type: string
                            terminationMessagePolicy:
                              type: string
                            tty:
                              type: boolean
                            volumeDevices:
                              items:
                                properties:
                                  devicePath:
                                    type: string
                                  name:
                                    type: string
                                type: object
                              type: array
                            volumeMounts:
                              items:
                                properties:
                                  mountPath:
                                    type: string
                                  mountPropagation:
                                    type: string
                                  name:
                                    type: string
                                  readOnly:
                                    type: boolean
                                  recursiveReadOnly:
                                    type: string
                                  subPath:
                                    type: string
                                  subPathExpr:
                                    type: string
                                type: object
                              type: array
                            workingDir:
                              type: string
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-validations:
                        - message: each of spec.podTemplate.spec.sidecars must have
                            an image, and a name such as exporter, not etcd
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(c,
                            has(c.name) && !(c.name in ['', 'etcd']) && has(c.image)
                            && c.image != '')
                      tolerations:
                        items:
                          properties:
                            effect:
                              type: string
                            key:
                              type: string
                            operator:
                              type: string
                            tolerationSeconds:
                              type: integer
                            value:
                              type: string
                          type: object
                        type: array
                      topologySpreadConstraints:
                        description: The default spreads the members over the zones
                          as far as possible.
                        items:
                          properties:
                            labelSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                            maxSkew:
                              type: integer
                            minDomains:
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          type: object
                        maxItems: 8
                        type: array
                        x-kubernetes-validations:
                        - message: 'each of spec.podTemplate.spec.topologySpreadConstraints
                            must have these four: maxSkew: 1, topologyKey: topology.kubernetes.io/zone,
                            whenUnsatisfiable: DoNotSchedule or ScheduleAnyway, labelSelector:
                            {matchLabels: {app: <the cluster''s name>}}'
                          rule: self.all(c, has(c.maxSkew) && c.maxSkew >= 1 && has(c.topologyKey)
                            && has(c.labelSelector) && has(c.whenUnsatisfiable) &&
                            c.whenUnsatisfiable in ['DoNotSchedule', 'ScheduleAnyway'])
                      volumeMounts:
                        description: More mounts for the container of etcd.
                        items:
                          properties:
                            mountPath:
                              type: string
                            mountPropagation:
                              type: string
                            name:
                              type: string
                            readOnly:
                              type: boolean
                            recursiveReadOnly:
                              type: string
                            subPath:
                              type: string
                            subPathExpr:
                              type: string
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-validations:
                        - message: each of spec.podTemplate.spec.volumeMounts must
                            have a mountPath such as /var/log/etcd, outside of /var/lib/etcd,
                            where the data is
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(m,
                            has(m.mountPath) && m.mountPath.startsWith('/') && m.mountPath
                            != '/var/lib/etcd' && !m.mountPath.startsWith('/var/lib/etcd/'))
                      volumes:
                        description: More volumes, for volumeMounts and sidecars.
                        items:
                          properties:
                            awsElasticBlockStore:
                              properties:
                                fsType:
                                  type: string
                                partition:
                                  type: integer
                                readOnly:
                                  type: boolean
                                volumeID:
                                  type: string
                              type: object
                            azureDisk:
                              properties:
                                cachingMode:
                                  type: string
                                diskName:
                                  type: string
                                diskURI:
                                  type: string
                                fsType:
                                  type: string
                                kind:
                                  type: string
                                readOnly:
                                  type: boolean
                              type: object
                            azureFile:
                              properties:
                                readOnly:
                                  type: boolean
                                secretName:
                                  type: string
                                shareName:
                                  type: string
                              type: object
                            cephfs:
                              properties:
                                monitors:
                                  items:
                                    type: string
                                  type: array
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                                secretFile:
                                  type: string
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                user:
                                  type: string
                              type: object
                            cinder:
                              properties:
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                volumeID:
                                  type: string
                              type: object
                            configMap:
                              properties:
                                defaultMode:
                                  type: integer
                                items:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      mode:
                                        type: integer
                                      path:
                                        type: string
                                    type: object
                                  type: array
                                name:
                                  type: string
                                optional:
                                  type: boolean
                              type: object
                            csi:
                              properties:
                                driver:
                                  type: string
                                fsType:
                                  type: string
                                nodePublishSecretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                readOnly:
                                  type: boolean
                                volumeAttributes:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            downwardAPI:
                              properties:
                                defaultMode:
                                  type: integer
                                items:
                                  items:
                                    properties:
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                        type: object
                                      mode:
                                        type: integer
                                      path:
                                        type: string
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: string
                                        type: object
                                    type: object
                                  type: array
                              type: object
                            emptyDir:
                              properties:
                                medium:
                                  type: string
                                sizeLimit:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  x-kubernetes-int-or-string: true
                              type: object
                            ephemeral:
                              properties:
                                volumeClaimTemplate:
                                  properties:
                                    metadata:
                                      properties:
                                        annotations:
                                          additionalProperties:
                                            type: string
                                          type: object
                                        creationTimestamp:
                                          type: string
                                        deletionGracePeriodSeconds:
                                          type: integer
                                        deletionTimestamp:
                                          type: string
                                        finalizers:
                                          items:
                                            type: string
                                          type: array
                                        generateName:
                                          type: string
                                        generation:
                                          type: integer
                                        labels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                        managedFields:
                                          items:
                                            properties:
                                              apiVersion:
                                                type: string
                                              fieldsType:
                                                type: string
                                              fieldsV1:
                                                type: object
                                              manager:
                                                type: string
                                              operation:
                                                type: string
                                              subresource:
                                                type: string
                                              time:
                                                type: string
                                            type: object
                                          type: array
                                        name:
                                          type: string
                                        namespace:
                                          type: string
                                        ownerReferences:
                                          items:
                                            properties:
                                              apiVersion:
                                                type: string
                                              blockOwnerDeletion:
                                                type: boolean
                                              controller:
                                                type: boolean
                                              kind:
                                                type: string
                                              name:
                                                type: string
                                              uid:
                                                type: string
                                            type: object
                                          type: array
                                        resourceVersion:
                                          type: string
                                        selfLink:
                                          type: string
                                        uid:
                                          type: string
                                      type: object
                                    spec:
                                      properties:
                                        accessModes:
                                          items:
                                            type: string
                                          type: array
                                        dataSource:
                                          properties:
                                            apiGroup:
                                              type: string
                                            kind:
                                              type: string
                                            name:
                                              type: string
                                          type: object
                                        dataSourceRef:
                                          properties:
                                            apiGroup:
                                              type: string
                                            kind:
                                              type: string
                                            name:
                                              type: string
                                            namespace:
                                              type: string
                                          type: object
                                        resources:
                                          properties:
                                            limits:
                                              additionalProperties:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                x-kubernetes-int-or-string: true
                                              type: object
                                            requests:
                                              additionalProperties:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                x-kubernetes-int-or-string: true
                                              type: object
                                          type: object
                                        selector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                          type: object
                                        storageClassName:
                                          type: string
                                        volumeAttributesClassName:
                                          type: string
                                        volumeMode:
                                          type: string
                                        volumeName:
                                          type: string
                                      type: object
                                  type: object
                              type: object
                            fc:
                              properties:
                                fsType:
                                  type: string
                                lun:
                                  type: integer
                                readOnly:
                                  type: boolean
                                targetWWNs:
                                  items:
                                    type: string
                                  type: array
                                wwids:
                                  items:
                                    type: string
                                  type: array
                              type: object
                            flexVolume:
                              properties:
                                driver:
                                  type: string
                                fsType:
                                  type: string
                                options:
                                  additionalProperties:
                                    type: string
                                  type: object
                                readOnly:
                                  type: boolean
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                              type: object
                            flocker:
                              properties:
                                datasetName:
                                  type: string
                                datasetUUID:
                                  type: string
                              type: object
                            gcePersistentDisk:
                              properties:
                                fsType:
                                  type: string
                                partition:
                                  type: integer
                                pdName:
                                  type: string
                                readOnly:
                                  type: boolean
                              type: object
                            gitRepo:
                              properties:
                                directory:
                                  type: string
                                repository:
                                  type: string
                                revision:
                                  type: string
                              type: object
                            glusterfs:
                              properties:
                                endpoints:
                                  type: string
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                              type: object
                            hostPath:
                              properties:
                                path:
                                  type: string
                                type:
                                  type: string
                              type: object
                            image:
                              properties:
                                pullPolicy:
                                  type: string
                                reference:
                                  type: string
                              type: object
                            iscsi:
                              properties:
                                chapAuthDiscovery:
                                  type: boolean
                                chapAuthSession:
                                  type: boolean
                                fsType:
                                  type: string
                                initiatorName:
                                  type: string
                                iqn:
                                  type: string
                                iscsiInterface:
                                  type: string
                                lun:
                                  type: integer
                                portals:
                                  items:
                                    type: string
                                  type: array
                                readOnly:
                                  type: boolean
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                targetPortal:
                                  type: string
                              type: object
                            name:
                              type: string
                            nfs:
                              properties:
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                                server:
                                  type: string
                              type: object
                            persistentVolumeClaim:
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                              type: object
                            photonPersistentDisk:
                              properties:
                                fsType:
                                  type: string
                                pdID:
                                  type: string
                              type: object
                            portworxVolume:
                              properties:
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                volumeID:
                                  type: string
                              type: object
                            projected:
                              properties:
                                defaultMode:
                                  type: integer
                                sources:
                                  items:
                                    properties:
                                      clusterTrustBundle:
                                        properties:
                                          labelSelector:
                                            properties:
                                              matchExpressions:
                                                items:
                                                  properties:
                                                    key:
                                                      type: string
                                                    operator:
                                                      type: string
                                                    values:
                                                      items:
                                                        type: string
                                                      type: array
                                                  type: object
                                                type: array
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                            type: object
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                          path:
                                            type: string
                                          signerName:
                                            type: string
                                        type: object
                                      configMap:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                mode:
                                                  type: integer
                                                path:
                                                  type: string
                                              type: object
                                            type: array
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        type: object
                                      downwardAPI:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                fieldRef:
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                  type: object
                                                mode:
                                                  type: integer
                                                path:
                                                  type: string
                                                resourceFieldRef:
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    divisor:
                                                      anyOf:
                                                      - type: integer
                                                      - type: string
                                                      x-kubernetes-int-or-string: true
                                                    resource:
                                                      type: string
                                                  type: object
                                              type: object
                                            type: array
                                        type: object
                                      podCertificate:
                                        properties:
                                          certificateChainPath:
                                            type: string
                                          credentialBundlePath:
                                            type: string
                                          keyPath:
                                            type: string
                                          keyType:
                                            type: string
                                          maxExpirationSeconds:
                                            type: integer
                                          signerName:
                                            type: string
                                        type: object
                                      secret:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                mode:
                                                  type: integer
                                                path:
                                                  type: string
                                              type: object
                                            type: array
                                          name:
                                            type: string
                                          optional:
                                            type: boolean
                                        type: object
                                      serviceAccountToken:
                                        properties:
                                          audience:
                                            type: string
                                          expirationSeconds:
                                            type: integer
                                          path:
                                            type: string
                                        type: object
                                    type: object
                                  type: array
                              type: object
                            quobyte:
                              properties:
                                group:
                                  type: string
                                readOnly:
                                  type: boolean
                                registry:
                                  type: string
                                tenant:
                                  type: string
                                user:
                                  type: string
                                volume:
                                  type: string
                              type: object
                            rbd:
                              properties:
                                fsType:
                                  type: string
                                image:
                                  type: string
                                keyring:
                                  type: string
                                monitors:
                                  items:
                                    type: string
                                  type: array
                                pool:
                                  type: string
                                readOnly:
                                  type: boolean
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                user:
                                  type: string
                              type: object
                            scaleIO:
                              properties:
                                fsType:
                                  type: string
                                gateway:
                                  type: string
                                protectionDomain:
                                  type: string
                                readOnly:
                                  type: boolean
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                sslEnabled:
                                  type: boolean
                                storageMode:
                                  type: string
                                storagePool:
                                  type: string
                                system:
                                  type: string
                                volumeName:
                                  type: string
                              type: object
                            secret:
                              properties:
                                defaultMode:
                                  type: integer
                                items:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      mode:
                                        type: integer
                                      path:
                                        type: string
                                    type: object
                                  type: array
                                optional:
                                  type: boolean
                                secretName:
                                  type: string
                              type: object
                            storageos:
                              properties:
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                  type: object
                                volumeName:
                                  type: string
                                volumeNamespace:
                                  type: string
                              type: object
                            vsphereVolume:
                              properties:
                                fsType:
                                  type: string
                                storagePolicyID:
                                  type: string
                                storagePolicyName:
                                  type: string
                                volumePath:
                                  type: string
                              type: object
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-validations:
                        - message: each of spec.podTemplate.spec.volumes must have
                            a name such as logs, and not etcd-data, server-secret,
                            peer-secret or token-key, which are the operator's
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(v,
                            has(v.name) && !(v.name in ['', 'etcd-data', 'server-secret',
                            'peer-secret', 'token-key']))
                    type: object
                type: object
              recovery:
                default: {}
                description: When and how a lost quorum is recovered.
                properties:
                  attemptWindow:
                    default: 1h
                    description: The time in which rebuilds count towards maxAttempts.
                      From 1m to 168h.
                    maxLength: 16
                    minLength: 2
                    pattern: ^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: spec.recovery.attemptWindow must be from 1m to 168h
                      rule: duration(self) >= duration('1m') && duration(self) <=
                        duration('168h')
                  coolDown:
                    default: 1m
                    description: The shortest time between the beginnings of two rebuilds.
                      From 1s to 24h.
                    maxLength: 16
                    minLength: 2
                    pattern: ^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: spec.recovery.coolDown must be from 1s to 24h
                      rule: duration(self) >= duration('1s') && duration(self) <=
                        duration('24h')
                  downGracePeriod:
                    default: 10m
                    description: The same if a missing member still has its volume
                      and may come back with it. From 1s to 24h. The default grows
                      with a longer gracePeriod.
                    maxLength: 16
                    minLength: 2
                    pattern: ^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: spec.recovery.downGracePeriod must be from 1s to 24h
                      rule: duration(self) >= duration('1s') && duration(self) <=
                        duration('24h')
                  endLeasesUpTo:
                    description: Leases with a TTL up to this count as sessions. A
                      rebuild that may lose writes revokes them before a client is
                      served, so that no lock has two holders. From 0s, which keeps
                      all leases, to 24h. The default is 10m.
                    maxLength: 16
                    minLength: 2
                    pattern: ^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: spec.recovery.endLeasesUpTo must be from 0s to 24h
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || duration(self)
                        <= duration('24h')
                  gracePeriod:
                    default: 60s
                    description: How long a loss of quorum is observed without interruption
                      before the cluster is rebuilt, if the volumes of all missing
                      members are gone. From 1s to 24h.
                    maxLength: 16
                    minLength: 2
                    pattern: ^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: spec.recovery.gracePeriod must be from 1s to 24h
                      rule: duration(self) >= duration('1s') && duration(self) <=
                        duration('24h')
                  maxAttempts:
                    default: 3
                    description: How many rebuilds may begin within attemptWindow.
                      From 1 to 10. The next loss is reported, and waits until the
                      window has passed.
                    maximum: 10
                    minimum: 1
                    type: integer
                  maxBackupAge:
                    description: How old a backup may be when all volumes are lost,
                      so that the cluster is rebuilt from it without an approval.
                      From 1m to 365d. The default is twice spec.backup.every.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: spec.recovery.maxBackupAge must be from 1m to 365d,
                        such as 2h
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$')
                        && [int('0' + self.find('^[0-9]+d').replace('d', '')) * 86400
                        + duration('0s' + self.substring(self.indexOf('d') + 1)).getSeconds()].all(seconds,
                        seconds >= 60 && seconds <= 31536000)
                  mode:
                    default: Automatic
                    description: 'Who decides that the cluster is rebuilt. Automatic:
                      the operator, when the loss is certain. Approve: a human, by
                      annotating the EtcdCluster with operator.etcd.io/approve-recovery=<status.recovery.plan.hash>.
                      Never: nobody. A loss is only reported. The same goes for replacing
                      a member whose data is damaged.'
                    pattern: ^(Automatic|Approve|Never)$
                    type: string
                  revisionBump:
                    default: 1000000000
                    description: How much a restore raises the revision of the cluster,
                      so that no client sees a revision twice. It must be more than
                      the cluster writes while a member is out of date. From 1 to
                      1000000000000000.
                    maximum: 1000000000000000
                    minimum: 1
                    type: integer
                  strategy:
                    description: 'How a lost quorum is recovered. Restore: the database
                      of the survivor is restored beside the original, as a new cluster
                      with a raised revision. ForceNewCluster: a copy of its data
                      is started with --force-new-cluster. The default is Restore
                      if the version of etcd supports it. A strategy that is unsafe
                      with the version of etcd is replaced by the other one, and the
                      plan says so.'
                    pattern: ^(Restore|ForceNewCluster)$
                    type: string
                type: object
                x-kubernetes-validations:
                - message: spec.recovery.downGracePeriod must not be shorter than
                    spec.recovery.gracePeriod, which is 60s where it is not given
                  rule: '!has(self.downGracePeriod) || duration(self.downGracePeriod)
                    == duration(''10m'') || duration(self.downGracePeriod) >= duration(has(self.gracePeriod)
                    ? self.gracePeriod : ''60s'')'
              size:
                description: The number of voting members.
                maximum: 9
                minimum: 1
                type: integer
              storageSpec:
                description: Where the members keep their data. Without it they keep
                  it in their pods, and a lost quorum cannot be recovered.
                properties:
                  accessModes:
                    description: 'ReadWriteOnce, the default: one claim for each member.
                      ReadWriteMany: one claim, pvcName, for all members.'
                    pattern: ^(ReadWriteOnce|ReadWriteMany)$
                    type: string
                  pvcName:
                    description: The name of an existing claim. Only with ReadWriteMany.
                    type: string
                  storageClassName:
                    description: The storage class of new claims. The default is that
                      of the Kubernetes cluster.
                    type: string
                  volumeRetention:
                    description: Whether Kubernetes keeps (Retain, the default) or
                      deletes (Delete) the claims of a deleted EtcdCluster.
                    pattern: ^(Retain|Delete)$
                    type: string
                  volumeSizeLimit:
                    anyOf:
                    - type: integer
                    - type: string
                    description: The limit in each claim. The operator grows a claim
                      that is full up to this size, if the storage class allows that.
                    x-kubernetes-int-or-string: true
                  volumeSizeRequest:
                    anyOf:
                    - type: integer
                    - type: string
                    description: The size of each claim. It can grow if the storage
                      class allows that.
                    x-kubernetes-int-or-string: true
                required:
                - volumeSizeRequest
                type: object
                x-kubernetes-validations:
                - message: spec.storageSpec.accessModes is immutable
                  rule: '(has(self.accessModes) ? self.accessModes : ''ReadWriteOnce'')
                    == (has(oldSelf.accessModes) ? oldSelf.accessModes : ''ReadWriteOnce'')'
                - message: spec.storageSpec.pvcName is immutable
                  rule: has(self.pvcName) == has(oldSelf.pvcName) && (!has(self.pvcName)
                    || self.pvcName == oldSelf.pvcName)
                - message: spec.storageSpec.volumeSizeRequest must be at least 1Mi
                  rule: quantity(string(self.volumeSizeRequest)).compareTo(quantity('1Mi'))
                    >= 0
                - message: spec.storageSpec.volumeSizeLimit must not be smaller than
                    volumeSizeRequest
                  rule: '!has(self.volumeSizeLimit) || quantity(string(self.volumeSizeLimit)).compareTo(quantity(string(self.volumeSizeRequest)))
                    >= 0'
                - message: spec.storageSpec.pvcName is required where accessModes
                    is ReadWriteMany
                  rule: '!has(self.accessModes) || self.accessModes != ''ReadWriteMany''
                    || (has(self.pvcName) && self.pvcName != '''')'
              taskPods:
                description: 'Settings of the pods that run once: to back up, list,
                  restore, copy, check or remove data.'
                properties:
                  metadata:
                    description: Their labels and annotations. They get none of podTemplate.
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: spec.taskPods.metadata.annotations must have keys
                            that Kubernetes accepts, such as linkerd.io/inject
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(k,
                            k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        maxProperties: 32
                        type: object
                        x-kubernetes-validations:
                        - message: 'spec.taskPods.metadata.labels must have labels
                            that Kubernetes accepts, such as {team: storage}, and
                            not controller, which marks the members'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.all(k,
                            k != 'controller' && k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && self[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))
                    type: object
                  resources:
                    description: For the containers that run the operator's image.
                      By default a pod requests 100m of CPU if there is room, and
                      64Mi of memory with a limit of 256Mi.
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        maxProperties: 3
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        maxProperties: 3
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'spec.taskPods.resources must have only cpu of at least
                        1m and memory of at least 64Mi in requests and limits, such
                        as {cpu: 200m, memory: 256Mi}'
                      optionalOldSelf: true
                      rule: 'oldSelf.hasValue() && self == oldSelf.value() || [has(self.requests)
                        ? self.requests : {}, has(self.limits) ? self.limits : {}].all(r,
                        r.all(k, k in [''cpu'', ''memory''] && isQuantity(string(r[k]))
                        && quantity(string(r[k])).compareTo(quantity(k == ''cpu''
                        ? ''1m'' : ''64Mi'')) >= 0))'
                    - message: 'spec.taskPods.resources.requests must not be greater
                        than limits, such as memory: 256Mi in both'
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() && self == oldSelf.value() || !has(self.requests)
                        || !has(self.limits) || self.requests.all(k, !(k in self.limits)
                        || !isQuantity(string(self.requests[k])) || !isQuantity(string(self.limits[k]))
                        || quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k])))
                        <= 0)
                  scratch:
                    description: Where they keep a snapshot while they work on it.
                    properties:
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: How much room a pod asks for. The default follows
                          from the database.
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: spec.taskPods.scratch.size must be at least 1Mi,
                            such as 20Gi
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || isQuantity(string(self))
                            && quantity(string(self)).compareTo(quantity('1Mi')) >=
                            0
                      storageClassName:
                        description: With it, each pod gets a claim of this class,
                          which is deleted with the pod. Without it, the pod requests
                          room on the disk of its node.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: spec.taskPods.scratch.storageClassName must be
                            the name of a StorageClass, such as standard
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() && self == oldSelf.value() || self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    type: object
                type: object
              tls:
                description: Serve clients and peers over TLS, and demand certificates
                  from both. It can be added to an existing cluster, but not removed.
                properties:
                  provider:
                    description: 'Who signs the certificates. auto, the default: a
                      CA of the cluster''s own, which the operator makes. cert-manager:
                      the issuer in providerCfg.certManagerCfg.'
                    pattern: ^(auto|cert-manager)$
                    type: string
                  providerCfg:
                    description: What the certificates say. Give only the part of
                      the provider.
                    properties:
                      autoCfg:
                        properties:
                          altNames:
                            description: More names and addresses under which clients
                              reach the members, such as those of a load balancer.
                            properties:
                              dnsNames:
                                items:
                                  maxLength: 255
                                  type: string
                                maxItems: 5000
                                type: array
                                x-kubernetes-validations:
                                - message: altNames.dnsNames must be DNS names such
                                    as etcd.example.com
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.all(name, name.matches('^([*][.])?[a-zA-Z0-9]([-a-zA-Z0-9.]{0,251}[a-zA-Z0-9])?$'))
                              ipAddresses:
                                items:
                                  maxLength: 255
                                  type: string
                                maxItems: 5000
                                type: array
                                x-kubernetes-validations:
                                - message: altNames.ipAddresses must be IP addresses
                                    such as 192.0.2.1
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.all(ip, isIP(ip) || ip.matches('^[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*(%.*)?$'))
                            type: object
                          caBundleSecret:
                            description: A Secret with more CA certificates in ca.crt.
                              Members also accept clients with certificates of these
                              CAs.
                            type: string
                          commonName:
                            description: The common name, of up to 64 characters.
                              The default is the name of the cluster.
                            type: string
                            x-kubernetes-validations:
                            - message: commonName must have up to 64 characters, such
                                as etcd
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || size(self) <= 64
                          organizations:
                            items:
                              type: string
                            type: array
                          validityDuration:
                            description: How long a certificate is valid, such as
                              365d (the default) or 2160h. It is renewed when a third
                              of that is left.
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: validityDuration must be from 1h to 3650d,
                                such as 365d
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self == '' || self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$')
                                && [int('0' + self.find('^[0-9]+d').replace('d', ''))
                                * 86400 + duration('0s' + self.substring(self.indexOf('d')
                                + 1)).getSeconds()].all(seconds, seconds >= 3600 &&
                                seconds <= 315360000)
                        type: object
                      certManagerCfg:
                        properties:
                          altNames:
                            description: More names and addresses under which clients
                              reach the members, such as those of a load balancer.
                            properties:
                              dnsNames:
                                items:
                                  maxLength: 255
                                  type: string
                                maxItems: 5000
                                type: array
                                x-kubernetes-validations:
                                - message: altNames.dnsNames must be DNS names such
                                    as etcd.example.com
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.all(name, name.matches('^([*][.])?[a-zA-Z0-9]([-a-zA-Z0-9.]{0,251}[a-zA-Z0-9])?$'))
                              ipAddresses:
                                items:
                                  maxLength: 255
                                  type: string
                                maxItems: 5000
                                type: array
                                x-kubernetes-validations:
                                - message: altNames.ipAddresses must be IP addresses
                                    such as 192.0.2.1
                                  optionalOldSelf: true
                                  rule: oldSelf.hasValue() && self == oldSelf.value()
                                    || self.all(ip, isIP(ip) || ip.matches('^[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*(%.*)?$'))
                            type: object
                          caBundleSecret:
                            description: A Secret with more CA certificates in ca.crt.
                              Members also accept clients with certificates of these
                              CAs.
                            type: string
                          commonName:
                            description: The common name, of up to 64 characters.
                              The default is the name of the cluster.
                            type: string
                            x-kubernetes-validations:
                            - message: commonName must have up to 64 characters, such
                                as etcd
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || size(self) <= 64
                          issuerKind:
                            description: Issuer, if it is in the namespace of the
                              cluster, or ClusterIssuer.
                            maxLength: 64
                            type: string
                          issuerName:
                            description: The issuer's name, such as etcd-ca.
                            maxLength: 253
                            type: string
                          organizations:
                            items:
                              type: string
                            type: array
                          validityDuration:
                            description: How long a certificate is valid, such as
                              365d (the default) or 2160h. It is renewed when a third
                              of that is left.
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: validityDuration must be from 1h to 3650d,
                                such as 365d
                              optionalOldSelf: true
                              rule: oldSelf.hasValue() && self == oldSelf.value()
                                || self == '' || self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$')
                                && [int('0' + self.find('^[0-9]+d').replace('d', ''))
                                * 86400 + duration('0s' + self.substring(self.indexOf('d')
                                + 1)).getSeconds()].all(seconds, seconds >= 3600 &&
                                seconds <= 315360000)
                        type: object
                        x-kubernetes-validations:
                        - message: spec.tls.providerCfg.certManagerCfg.issuerName
                            must name an issuer of cert-manager, such as etcd-ca
                          rule: has(self.issuerName) && self.issuerName != ''
                        - message: spec.tls.providerCfg.certManagerCfg.issuerKind
                            must be Issuer or ClusterIssuer
                          rule: has(self.issuerKind) && self.issuerKind in ['Issuer',
                            'ClusterIssuer']
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'spec.tls.provider cert-manager needs an issuer in spec.tls.providerCfg.certManagerCfg,
                    such as {issuerKind: Issuer, issuerName: etcd-ca}'
                  rule: '!has(self.provider) || self.provider != ''cert-manager''
                    || has(self.providerCfg) && has(self.providerCfg.certManagerCfg)'
                - message: 'spec.tls.providerCfg must have only the part of spec.tls.provider:
                    autoCfg for auto, or certManagerCfg for cert-manager'
                  optionalOldSelf: true
                  rule: 'oldSelf.hasValue() && self == oldSelf.value() || !has(self.providerCfg)
                    || (has(self.provider) && self.provider == ''cert-manager'' ?
                    !has(self.providerCfg.autoCfg) : !has(self.providerCfg.certManagerCfg))'
              upkeep:
                description: When the operator may give free space in the databases
                  back.
                properties:
                  enabled:
                    default: true
                    description: Whether the operator defragments members, and ends
                      the alarm NOSPACE once there is room. Before etcd 3.5.23 and
                      3.6.5 it defragments only to end that alarm.
                    type: boolean
                  window:
                    description: When a defragmentation may begin, in UTC, such as
                      22:00-04:00. The default is at any time. A full database does
                      not wait for it.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: spec.upkeep.window must be two times of day in UTC,
                        such as 22:00-04:00
                      rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]-([01][0-9]|2[0-3]):[0-5][0-9]$')
                type: object
              version:
                description: The version of etcd, which is also the tag of the image,
                  such as v3.6.16.
                maxLength: 64
                pattern: ^v?3\.[0-9]{1,3}\.[0-9]{1,3}(-[0-9A-Za-z.-]{1,40})?$
                type: string
                x-kubernetes-validations:
                - message: spec.version must be 3.5.11 or newer
                  rule: '!self.matches(''^v?3[.]([0-4][.]|5[.]([0-9]|10)(-.*)?$)'')'
            required:
            - size
            - version
            type: object
            x-kubernetes-validations:
            - message: 'spec.storageSpec is immutable: it can be neither added to
                nor removed from an existing cluster, because the members would start
                with empty disks'
              rule: has(self.storageSpec) == has(oldSelf.storageSpec)
            - message: 'spec.tls cannot be removed from an existing cluster: create
                a new cluster and copy the data'
              rule: has(self.tls) || !has(oldSelf.tls)
            - message: 'spec.etcdOptions must not set --enable-v2, --experimental-enable-v2v3
                or --v2-deprecation=not-yet: etcd 3.6 does not have them. Remove them,
                if "etcdutl check v2store" finds no data of the v2 API'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && has(self.etcdOptions) && has(oldSelf.value().etcdOptions)
                && self.etcdOptions == oldSelf.value().etcdOptions && self.version
                == oldSelf.value().version || !has(self.etcdOptions) || !self.etcdOptions.exists(o,
                o.matches('^-*((enable-v2|experimental-enable-v2v3)([= ].*)?|v2-deprecation=not-yet)$'))
                || int(self.version.split('.')[1]) < 6
            - message: 'spec.etcdOptions must not set options that begin with --experimental-:
                etcd 3.7 does not have them. Use the new name, such as --corrupt-check-time,
                or a feature gate, such as --feature-gates=InitialCorruptCheck=true'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && has(self.etcdOptions) && has(oldSelf.value().etcdOptions)
                && self.etcdOptions == oldSelf.value().etcdOptions && self.version
                == oldSelf.value().version || !has(self.etcdOptions) || !self.etcdOptions.exists(o,
                o.matches('^-*experimental-.')) || int(self.version.split('.')[1])
                < 7
            - message: 'spec.etcdOptions must not set --max-snapshots or --v2-deprecation:
                etcd 3.8 does not have them. Remove them'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && has(self.etcdOptions) && has(oldSelf.value().etcdOptions)
                && self.etcdOptions == oldSelf.value().etcdOptions && self.version
                == oldSelf.value().version || !has(self.etcdOptions) || !self.etcdOptions.exists(o,
                o.matches('^-*(max-snapshots|v2-deprecation)([= ].*)?$')) || int(self.version.split('.')[1])
                < 8
            - message: 'spec.etcdOptions must not set --listen-metrics-urls together
                with spec.tls: the operator sets it to port 2381'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && has(self.etcdOptions) && has(oldSelf.value().etcdOptions)
                && self.etcdOptions == oldSelf.value().etcdOptions && has(oldSelf.value().tls)
                || !has(self.tls) || !has(self.etcdOptions) || !self.etcdOptions.exists(o,
                o.matches('^--?listen-metrics-urls'))
            - message: 'spec.bootstrap needs a spec.storageSpec with a claim for each
                member, such as {volumeSizeRequest: 5Gi}'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && has(oldSelf.value().bootstrap) || !has(self.bootstrap)
                || has(self.storageSpec) && (!has(self.storageSpec.accessModes) ||
                self.storageSpec.accessModes != 'ReadWriteMany')
            - message: 'spec.bootstrap.backup.destination is required without spec.backup,
                such as {provider: volume, volume: {claimName: backups}}'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && !has(oldSelf.value().backup) && has(self.bootstrap)
                && has(oldSelf.value().bootstrap) && self.bootstrap == oldSelf.value().bootstrap
                || has(self.backup) || !has(self.bootstrap) || !has(self.bootstrap.backup)
                || has(self.bootstrap.backup.destination)
            - message: 'spec.bootstrap.snapshot.destination is required without spec.backup,
                such as {provider: volume, volume: {claimName: backups}}'
              optionalOldSelf: true
              rule: oldSelf.hasValue() && !has(oldSelf.value().backup) && has(self.bootstrap)
                && has(oldSelf.value().bootstrap) && self.bootstrap == oldSelf.value().bootstrap
                || has(self.backup) || !has(self.bootstrap) || !has(self.bootstrap.snapshot)
                || has(self.bootstrap.snapshot.destination)
            - message: 'spec.auth cannot be removed from an existing cluster: set
                spec.auth.enabled to false'
              rule: has(self.auth) || !has(oldSelf.auth)
            - message: spec.etcdOptions must not set --auto-compaction-mode or --auto-compaction-retention
                together with spec.compaction
              optionalOldSelf: true
              rule: oldSelf.hasValue() && has(self.etcdOptions) && has(oldSelf.value().etcdOptions)
                && self.etcdOptions == oldSelf.value().etcdOptions && has(oldSelf.value().compaction)
                || !has(self.compaction) || !has(self.etcdOptions) || !self.etcdOptions.exists(o,
                o.matches('^--?auto-compaction-.*'))
            - message: 'spec.etcdOptions must not set --auth-token if spec.auth is
                used without client certificates: the operator sets it itself'
              optionalOldSelf: true
              rule: '!has(self.auth) || oldSelf.hasValue() && has(self.etcdOptions)
                && has(oldSelf.value().etcdOptions) && self.etcdOptions == oldSelf.value().etcdOptions
                && has(oldSelf.value().auth) && self.auth == oldSelf.value().auth
                || has(self.tls) && (!has(self.auth.clientCertificates) || self.auth.clientCertificates)
                || !has(self.etcdOptions) || !self.etcdOptions.exists(o, o.matches(''^--?auth-token([=
                ].*)?$''))'
          status:
            default:
              observedGeneration: 0
            properties:
              backup:
                description: The backups.
                properties:
                  earlier:
                    description: The two backups before it, the newer one first.
                    items:
                      properties:
                        bytes:
                          description: The size of the file in bytes.
                          type: integer
                        corruptMembers:
                          description: The voters whose data differed from that of
                            the majority.
                          items:
                            type: string
                          type: array
                        databaseBytes:
                          description: The size of the snapshot in bytes, once it
                            is unpacked.
                          type: integer
                        destination:
                          description: spec.backup.destination as it was when the
                            backup was made.
                          x-kubernetes-preserve-unknown-fields: true
                        etcdVersion:
                          description: The version of etcd that restored it.
                          type: string
                        file:
                          description: Where it is in the bucket.
                          type: string
                        keySecret:
                          description: The Secret that had its key when it was made.
                            Absent if it is not encrypted.
                          type: string
                        logProof:
                          description: What it found when it replayed the log onto
                            a former backup.
                          properties:
                            after:
                              description: The revision of the former backup.
                              type: integer
                            at:
                              description: Nothing that was written later is in the
                                new backup.
                              type: string
                            result:
                              description: Proven, NotProven or Broken.
                              type: string
                            why:
                              description: Why the log is not proven, or what is broken.
                              type: string
                          type: object
                        mayBeWrong:
                          description: True if it was not compared and hashes differed.
                            A rebuild from it needs an approval.
                          type: boolean
                        notCompared:
                          description: Why no majority of the voters confirmed its
                            data. Absent if one did.
                          type: string
                        revision:
                          description: The last revision in it.
                          type: integer
                        takenAt:
                          description: Everything that was written before is in it.
                          type: string
                        timeline:
                          description: The directory of the log that can continue
                            it.
                          type: string
                      type: object
                    type: array
                  failure:
                    description: Why the last try failed, or old backups could not
                      be deleted.
                    type: string
                  failures:
                    description: How many tries failed since the newest backup.
                    type: integer
                  latest:
                    description: The newest backup.
                    properties:
                      bytes:
                        description: The size of the file in bytes.
                        type: integer
                      corruptMembers:
                        description: The voters whose data differed from that of the
                          majority.
                        items:
                          type: string
                        type: array
                      databaseBytes:
                        description: The size of the snapshot in bytes, once it is
                          unpacked.
                        type: integer
                      destination:
                        description: spec.backup.destination as it was when the backup
                          was made.
                        x-kubernetes-preserve-unknown-fields: true
                      etcdVersion:
                        description: The version of etcd that restored it.
                        type: string
                      file:
                        description: Where it is in the bucket.
                        type: string
                      keySecret:
                        description: The Secret that had its key when it was made.
                          Absent if it is not encrypted.
                        type: string
                      logProof:
                        description: What it found when it replayed the log onto a
                          former backup.
                        properties:
                          after:
                            description: The revision of the former backup.
                            type: integer
                          at:
                            description: Nothing that was written later is in the
                              new backup.
                            type: string
                          result:
                            description: Proven, NotProven or Broken.
                            type: string
                          why:
                            description: Why the log is not proven, or what is broken.
                            type: string
                        type: object
                      mayBeWrong:
                        description: True if it was not compared and hashes differed.
                          A rebuild from it needs an approval.
                        type: boolean
                      notCompared:
                        description: Why no majority of the voters confirmed its data.
                          Absent if one did.
                        type: string
                      revision:
                        description: The last revision in it.
                        type: integer
                      takenAt:
                        description: Everything that was written before is in it.
                        type: string
                      timeline:
                        description: The directory of the log that can continue it.
                        type: string
                    type: object
                  log:
                    description: The continuous log.
                    properties:
                      after:
                        description: The revision with which it began, or of the backup
                          that found it broken.
                        type: integer
                      completeAt:
                        description: All writes that were acknowledged before this
                          time are proven to be stored.
                        type: string
                      ended:
                        description: True if no more revisions follow. It begins again
                          with a backup.
                        type: boolean
                      location:
                        description: Identifies the bucket.
                        type: string
                      provenAt:
                        description: The time of the last backup that replayed it,
                          and got its own data.
                        type: string
                      provenRevision:
                        description: The revision of that backup.
                        type: integer
                      revision:
                        description: All revisions up to this one are proven to be
                          stored.
                        type: integer
                      revisionOfUsers:
                        description: Changes with each change of a user or a role.
                        type: integer
                      since:
                        description: From this time until completeAt, a cluster can
                          start from any moment.
                        type: string
                      snapshotDueAfter:
                        description: It needs a backup that is taken from this time
                          on.
                        type: string
                      start:
                        description: The rebuild with which it began.
                        properties:
                          at:
                            description: The point of no return of the rebuild.
                            type: string
                          backup:
                            description: The file of a backup from before the rebuild.
                            type: string
                          completeAt:
                            description: The time of that data.
                            type: string
                          linked:
                            description: True if the log continues that data. Otherwise
                              it needs a new backup.
                            type: boolean
                          revision:
                            description: That backup and its log give this revision.
                            type: integer
                        type: object
                      timeline:
                        description: Its directory in the bucket. Each rebuild begins
                          another one.
                        type: string
                      trouble:
                        description: Why it has ended, or does not get on.
                        type: string
                    type: object
                  nextAt:
                    description: When the next one is made.
                    type: string
                  pod:
                    description: The uid of the last pod whose result is in this status.
                    type: string
                  progress:
                    description: How far the next backup is, once its pod is ten seconds
                      old.
                    type: string
                type: object
              clientURL:
                description: The address for clients in this Kubernetes cluster.
                type: string
              conditions:
                description: Ready, Available, Progressing, Degraded, Recovering,
                  RecoveryBlocked, DataLossPossible.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              currentReplicas:
                description: The number of pods that the StatefulSet runs.
                type: integer
              currentVersion:
                description: The oldest version of etcd that a member runs.
                type: string
              explanation:
                description: What kubectl requorum explain prints.
                properties:
                  basis:
                    description: The state of the recovery and the conditions that
                      the text was written for. If they have changed since, the text
                      is outdated.
                    type: string
                  text:
                    description: What is going on, what to do, and what was lost.
                      For people, not for programs.
                    type: string
                type: object
              leaderID:
                description: The member id of the leader, in hexadecimal.
                type: string
              memberCount:
                description: The number of members that etcd lists, learners included.
                type: integer
              members:
                description: The members.
                items:
                  properties:
                    disk:
                      description: What is known of its disk, while the member does
                        not answer.
                      type: string
                    id:
                      description: The member id, in hexadecimal.
                      type: string
                    isHealthy:
                      description: Whether the member answers and reports no error.
                      type: boolean
                    isLeader:
                      description: Whether the member is the leader.
                      type: boolean
                    isLearner:
                      description: Whether the member is a learner, which has no vote.
                      type: boolean
                    name:
                      description: The name of the member and of its pod.
                      type: string
                    version:
                      description: The version of etcd that the member runs.
                      type: string
                  required:
                  - id
                  - isHealthy
                  type: object
                type: array
              move:
                description: The move of spec.bootstrap.join, from its approval on.
                properties:
                  clientsMoved:
                    description: Whether a human has confirmed that all clients use
                      the new members.
                    type: boolean
                  clusterID:
                    description: The cluster id of the source, in hexadecimal.
                    type: string
                  lostAt:
                    description: Since when there is no quorum, and no old member
                      answers.
                    type: string
                  oldMembers:
                    description: The members of the source that have not left yet.
                    items:
                      properties:
                        clientURL:
                          type: string
                        id:
                          type: string
                        name:
                          type: string
                        peerURL:
                          type: string
                      required:
                      - clientURL
                      - id
                      - name
                      - peerURL
                      type: object
                    type: array
                  phase:
                    description: Moving, MovedIn or MovedBack.
                    type: string
                  plan:
                    description: The hash of the plan that was approved.
                    type: string
                  removing:
                    description: The id of the member that the operator last set out
                      to remove.
                    type: string
                  services:
                    additionalProperties:
                      additionalProperties:
                        type: string
                      type: object
                    description: The selectors that the Services of the source had,
                      by their names.
                    type: object
                  settings:
                    description: The settings that must not change until the move
                      has ended.
                    type: string
                  sourceSize:
                    description: How many members the source had.
                    type: integer
                required:
                - clusterID
                - phase
                - plan
                - settings
                - sourceSize
                type: object
              observedGeneration:
                description: The generation of the manifest that the operator observed
                  last.
                type: integer
              readyReplicas:
                description: The number of ready pods.
                type: integer
              recovery:
                description: The recovery from a lost quorum.
                properties:
                  abandonedAt:
                    description: When the survivor was abandoned, before the point
                      of no return. The message says why.
                    type: string
                  acknowledgedAt:
                    description: When a human acknowledged the data loss.
                    type: string
                  armedAt:
                    description: The same as noReturnAt. For older releases.
                    type: string
                  attempts:
                    description: How often a destructive rebuild was committed to,
                      over the cluster's whole life. Never decreases.
                    type: integer
                  completedAt:
                    description: When all voters were back.
                    type: string
                  dataLoss:
                    description: What was kept and what may be lost. Captured once;
                      never overwritten within the incident.
                    properties:
                      clusterIdAfter:
                        description: The cluster's id after; another one where the
                          data was restored.
                        type: string
                      clusterIdBefore:
                        description: The cluster's id before, in hexadecimal as etcd
                          writes it.
                        type: string
                      lastSeen:
                        description: Each member as it was last seen before the loss,
                          sorted by name.
                        items:
                          properties:
                            memberId:
                              description: The member's id, in hexadecimal as etcd
                                writes it.
                              type: string
                            name:
                              description: The member's name, which is its pod's.
                              type: string
                            revision:
                              description: The newest revision it had; 0 where it
                                was never seen.
                              type: integer
                            seenAt:
                              description: When that was.
                              type: string
                            volume:
                              description: The PersistentVolume that has what it had.
                                Not there where the volume was gone already.
                              type: string
                          type: object
                        type: array
                      lostRevisionsAtLeast:
                        description: So many revisions are lost for certain. Nobody
                          can know whether more are.
                        type: integer
                      memberId:
                        description: The survivor's member id, in hexadecimal as etcd
                          writes it.
                        type: string
                      message:
                        description: What may be lost and what to do, for a human.
                        type: string
                      original:
                        description: Where the survivor's data is as it was before.
                        type: string
                      raftIndex:
                        description: The committed raft index that the survivor had;
                          0 where it could not be asked.
                        type: integer
                      recoveredAt:
                        description: When the survivor served again.
                        type: string
                      retainedRevision:
                        description: 'The newest revision that the survivor had, counted
                          as before the rebuild: what was kept.'
                        type: integer
                      revisionBump:
                        description: By how much a restore raised the revision; 0
                          where nothing was restored.
                        type: integer
                    type: object
                  detectedAt:
                    description: When the loss was first seen.
                    type: string
                  evidence:
                    description: What speaks for the loss so far.
                    properties:
                      electing:
                        description: The voters that the fence has given time to elect
                          a leader.
                        items:
                          type: string
                        type: array
                      lastLook:
                        description: When the loss was last seen.
                        type: string
                      leaderKnown:
                        description: True while a voter still knows a leader.
                        type: boolean
                      missing:
                        description: The voters that did not answer at the last look.
                        items:
                          properties:
                            detail:
                              description: What Kubernetes says of it, in words.
                              type: string
                            memberId:
                              description: The member's id, in hexadecimal as etcd
                                writes it.
                              type: string
                            missing:
                              description: 'Why it does not answer, by Kubernetes''
                                account: Gone (its data is lost), Down (it may come
                                back) or Unreachable (it may be alive out of sight).'
                              type: string
                            name:
                              description: The member's name, which is its pod's.
                              type: string
                          type: object
                        type: array
                      newestPod:
                        description: When the newest pod of a member that was seen
                          was created.
                        type: string
                      observedLost:
                        description: 'For how long the loss was observed without interruption:
                          an ISO 8601 duration such as PT59.5S.'
                        type: string
                      raftIndex:
                        description: The highest committed raft index of any voter
                          during this loss.
                        type: integer
                      statefulSetVersions:
                        description: The expected uid/generation/replicas.
                        items:
                          type: string
                        type: array
                      uptime:
                        description: The operator's uptime at the last look.
                        properties:
                          elapsed:
                            description: An ISO 8601 duration.
                            type: string
                          process:
                            description: Differs with each start.
                            type: string
                        type: object
                    type: object
                  hashCheck:
                    description: The last comparison of the voters' hashes by the
                      operator.
                    properties:
                      at:
                        description: When it ended.
                        type: string
                      complete:
                        description: Whether all voters could be compared. If not,
                          the other fields are those of the comparison before.
                        type: boolean
                      differing:
                        description: The ids of those whose data is not that of a
                          majority; all if there is no majority.
                        items:
                          type: string
                        type: array
                      times:
                        description: How many comparisons in a row had this result;
                          0 if the voters were not compared since they started on
                          former data.
                        type: integer
                      voters:
                        description: The ids of the voters that were compared.
                        items:
                          type: string
                        type: array
                    type: object
                  history:
                    description: Earlier incidents, oldest first.
                    items:
                      properties:
                        abandonedAt:
                          description: When the survivor was abandoned, before the
                            point of no return. The message says why.
                          type: string
                        acknowledgedAt:
                          description: When a human acknowledged the data loss.
                          type: string
                        armedAt:
                          description: The same as noReturnAt. For older releases.
                          type: string
                        completedAt:
                          description: When all voters were back.
                          type: string
                        dataLoss:
                          description: What was kept and what may be lost. Captured
                            once; never overwritten within the incident.
                          properties:
                            clusterIdAfter:
                              description: The cluster's id after; another one where
                                the data was restored.
                              type: string
                            clusterIdBefore:
                              description: The cluster's id before, in hexadecimal
                                as etcd writes it.
                              type: string
                            lastSeen:
                              description: Each member as it was last seen before
                                the loss, sorted by name.
                              items:
                                properties:
                                  memberId:
                                    description: The member's id, in hexadecimal as
                                      etcd writes it.
                                    type: string
                                  name:
                                    description: The member's name, which is its pod's.
                                    type: string
                                  revision:
                                    description: The newest revision it had; 0 where
                                      it was never seen.
                                    type: integer
                                  seenAt:
                                    description: When that was.
                                    type: string
                                  volume:
                                    description: The PersistentVolume that has what
                                      it had. Not there where the volume was gone
                                      already.
                                    type: string
                                type: object
                              type: array
                            lostRevisionsAtLeast:
                              description: So many revisions are lost for certain.
                                Nobody can know whether more are.
                              type: integer
                            memberId:
                              description: The survivor's member id, in hexadecimal
                                as etcd writes it.
                              type: string
                            message:
                              description: What may be lost and what to do, for a
                                human.
                              type: string
                            original:
                              description: Where the survivor's data is as it was
                                before.
                              type: string
                            raftIndex:
                              description: The committed raft index that the survivor
                                had; 0 where it could not be asked.
                              type: integer
                            recoveredAt:
                              description: When the survivor served again.
                              type: string
                            retainedRevision:
                              description: 'The newest revision that the survivor
                                had, counted as before the rebuild: what was kept.'
                              type: integer
                            revisionBump:
                              description: By how much a restore raised the revision;
                                0 where nothing was restored.
                              type: integer
                          type: object
                        detectedAt:
                          description: When the loss was first seen.
                          type: string
                        evidence:
                          description: What speaks for the loss so far.
                          properties:
                            electing:
                              description: The voters that the fence has given time
                                to elect a leader.
                              items:
                                type: string
                              type: array
                            lastLook:
                              description: When the loss was last seen.
                              type: string
                            leaderKnown:
                              description: True while a voter still knows a leader.
                              type: boolean
                            missing:
                              description: The voters that did not answer at the last
                                look.
                              items:
                                properties:
                                  detail:
                                    description: What Kubernetes says of it, in words.
                                    type: string
                                  memberId:
                                    description: The member's id, in hexadecimal as
                                      etcd writes it.
                                    type: string
                                  missing:
                                    description: 'Why it does not answer, by Kubernetes''
                                      account: Gone (its data is lost), Down (it may
                                      come back) or Unreachable (it may be alive out
                                      of sight).'
                                    type: string
                                  name:
                                    description: The member's name, which is its pod's.
                                    type: string
                                type: object
                              type: array
                            newestPod:
                              description: When the newest pod of a member that was
                                seen was created.
                              type: string
                            observedLost:
                              description: 'For how long the loss was observed without
                                interruption: an ISO 8601 duration such as PT59.5S.'
                              type: string
                            raftIndex:
                              description: The highest committed raft index of any
                                voter during this loss.
                              type: integer
                            statefulSetVersions:
                              description: The expected uid/generation/replicas.
                              items:
                                type: string
                              type: array
                            uptime:
                              description: The operator's uptime at the last look.
                              properties:
                                elapsed:
                                  description: An ISO 8601 duration.
                                  type: string
                                process:
                                  description: Differs with each start.
                                  type: string
                              type: object
                          type: object
                        id:
                          description: Names the incident in annotations and Events;
                            made of the time of detection.
                          type: string
                        message:
                          description: The reason in a sentence.
                          type: string
                        noReturnAt:
                          description: 'The point of no return: when the survivor
                            was first about to be started in its new directory. From
                            then on no other survivor is chosen.'
                          type: string
                        phase:
                          description: 'Where the recovery stands: Detecting, Rebuilding,
                            ScalingOut or Completed.'
                          type: string
                        plan:
                          description: What is going to be done, once nothing stands
                            in the way; from the commit on, what was decided upon.
                          properties:
                            backup:
                              description: The backup that the cluster is rebuilt
                                from, since no member has its data, or as an EtcdRestore
                                asks.
                              properties:
                                name:
                                  description: Where it is in the bucket.
                                  type: string
                                revision:
                                  description: The last revision in it.
                                  type: integer
                                takenAt:
                                  description: Everything that was written before
                                    is in it.
                                  type: string
                              type: object
                            complete:
                              description: Whether the disks show that the survivor
                                has every acknowledged write.
                              type: boolean
                            databaseBytes:
                              description: How many bytes the survivor's database
                                has, by its own account; a restore takes as many again,
                                and more for a write-ahead log.
                              type: integer
                            doubtfulVolumes:
                              description: PersistentVolumes that may have later writes
                                than the backup.
                              items:
                                type: string
                              type: array
                            drains:
                              description: Whether the survivor's log has entries
                                that its database lacks.
                              type: boolean
                            hash:
                              description: Names this plan and the evidence it rests
                                upon. In mode Approve, annotate the EtcdCluster with
                                operator.etcd.io/approve-recovery and this value to
                                have it carried out.
                              type: string
                            passedOver:
                              description: Members that were seen at a later revision
                                than the survivor has, and were waited for in vain.
                              items:
                                properties:
                                  memberId:
                                    description: The member's id, in hexadecimal as
                                      etcd writes it.
                                    type: string
                                  name:
                                    description: The member's name, which is its pod's.
                                    type: string
                                  revision:
                                    description: The newest revision it was seen at.
                                    type: integer
                                  volumeUid:
                                    description: The uid of the claim with its data.
                                    type: string
                                type: object
                              type: array
                            request:
                              description: The EtcdRestore for which the cluster goes
                                back to the backup's revision.
                              properties:
                                id:
                                  description: Its uid.
                                  type: string
                                name:
                                  description: Its name.
                                  type: string
                              type: object
                            revisionBump:
                              description: By how much a restore raises the revision.
                              type: integer
                            strategy:
                              description: 'How the cluster is rebuilt: Restore or
                                ForceNewCluster.'
                              type: string
                            survivor:
                              description: The voter that the cluster is rebuilt from,
                                as it stood when chosen.
                              properties:
                                basis:
                                  description: 'Where these figures are from. Answered:
                                    the member answered when it was chosen, as also
                                    where this is not written. LastSeen: it served
                                    no clients, and its disk had that revision, or
                                    it was last seen at it; it may have later ones.'
                                  type: string
                                memberId:
                                  description: The member's id, in hexadecimal as
                                    etcd writes it.
                                  type: string
                                name:
                                  description: The member's name, which is its pod's.
                                  type: string
                                ordinal:
                                  description: The pod's ordinal in the StatefulSet.
                                  type: integer
                                raftIndex:
                                  description: The committed raft index that it had,
                                    or the last one on its disk if it did not answer;
                                    0 where it is not known.
                                  type: integer
                                raftTerm:
                                  description: The raft term that it was in; 0 where
                                    it is not known.
                                  type: integer
                                revision:
                                  description: The newest revision that it had; at
                                    least that, where basis is LastSeen.
                                  type: integer
                              type: object
                            unusableVolumes:
                              description: The uids of the voters' claims whose database
                                was found damaged or missing.
                              items:
                                type: string
                              type: array
                            why:
                              description: Why it is another strategy than the one
                                asked for.
                              type: string
                          type: object
                        preservedCopy:
                          description: The copy of the survivor's database that an
                            older release made before it changed the original.
                          properties:
                            bytes:
                              description: Its size in bytes.
                              type: integer
                            location:
                              description: Where it is.
                              type: string
                            madeAt:
                              description: When it was made.
                              type: string
                            sha256:
                              description: The SHA-256 of the whole file, in hexadecimal.
                              type: string
                          type: object
                        reason:
                          description: Why the phase is what it is, or what it waits
                            for, in one word.
                          type: string
                        restore:
                          description: The new directory that is made of the survivor's
                            data, as it stands.
                          properties:
                            capacity:
                              description: How many bytes the volume had then, where
                                that was known.
                              type: integer
                            directory:
                              description: The directory on the survivor's volume
                                that this try makes.
                              type: string
                            drains:
                              description: Whether this try keeps the entries that
                                only the survivor's log has.
                              type: boolean
                            endedSessions:
                              description: How many leases were revoked before the
                                survivor served, because writes may be lost.
                              type: integer
                            furthestRevision:
                              description: The highest revision at which a try ended,
                                if the plan has less.
                              type: integer
                            kept:
                              description: 'What the directory is certain to have.
                                AllOfItsDisk: everything that the survivor''s disk
                                held. AllAcknowledged: every acknowledged write.'
                              type: string
                            number:
                              description: The number of the try, the first being
                                1.
                              type: integer
                            replayed:
                              description: How far the continuous log was replayed
                                onto the backup or the survivor's data.
                              properties:
                                receivedAt:
                                  description: When the log got it. Absent if the
                                    log added nothing.
                                  type: string
                                replacedFrom:
                                  description: From this revision on, the log replaced
                                    entries of the survivor that were never committed.
                                  type: integer
                                revision:
                                  description: The last revision.
                                  type: integer
                                stoppedBy:
                                  description: Why later revisions could not be replayed.
                                  type: string
                              type: object
                            since:
                              description: When the rebuild began. For older releases.
                              type: string
                            statefulSet:
                              description: The uid and generation of the StatefulSet
                                when this try was ordered or taken up again.
                              type: string
                            topUp:
                              description: The continuous log from which the survivor's
                                data can be topped up.
                              properties:
                                storedRevision:
                                  description: The log was proven to have this revision.
                                    It may have later ones.
                                  type: integer
                                timeline:
                                  description: The directory of the log.
                                  type: string
                                whyNot:
                                  description: Why the survivor gets nothing from
                                    the log.
                                  type: string
                              type: object
                            unseenTry:
                              description: The first try whose pod or claim was gone
                                before its directory could be used.
                              type: integer
                            unusable:
                              description: Whether the directory must not be used,
                                since its pod failed or the survivor ran since.
                              type: boolean
                            unusableFiles:
                              description: Which of the backup and its copy was damaged
                                or missing when it was last tried.
                              items:
                                type: string
                              type: array
                            whyNotDrained:
                              description: Why such entries are not kept.
                              type: string
                          type: object
                        startedAt:
                          description: When the rebuild was committed to.
                          type: string
                        step:
                          description: 'Where a rebuild stands: Fence, Stop, Restore,
                            Adopt, Verify, and by ForceNewCluster Disarm and VerifyAgain;
                            or Abandon, where the survivor is abandoned. Only in phase
                            Rebuilding.'
                          type: string
                        stepSince:
                          description: When the current phase or step was entered.
                          type: string
                        survivor:
                          description: The same as plan.survivor, once a rebuild has
                            begun. For older releases.
                          properties:
                            basis:
                              description: 'Where these figures are from. Answered:
                                the member answered when it was chosen, as also where
                                this is not written. LastSeen: it served no clients,
                                and its disk had that revision, or it was last seen
                                at it; it may have later ones.'
                              type: string
                            memberId:
                              description: The member's id, in hexadecimal as etcd
                                writes it.
                              type: string
                            name:
                              description: The member's name, which is its pod's.
                              type: string
                            ordinal:
                              description: The pod's ordinal in the StatefulSet.
                              type: integer
                            raftIndex:
                              description: The committed raft index that it had, or
                                the last one on its disk if it did not answer; 0 where
                                it is not known.
                              type: integer
                            raftTerm:
                              description: The raft term that it was in; 0 where it
                                is not known.
                              type: integer
                            revision:
                              description: The newest revision that it had; at least
                                that, where basis is LastSeen.
                              type: integer
                          type: object
                        unusableBackups:
                          description: The backups that were found damaged or missing,
                            the newest first.
                          items:
                            properties:
                              backup:
                                description: Which backup it is.
                                properties:
                                  name:
                                    description: Where it is in the bucket.
                                    type: string
                                  revision:
                                    description: The last revision in it.
                                    type: integer
                                  takenAt:
                                    description: Everything that was written before
                                      is in it.
                                    type: string
                                type: object
                              why:
                                description: What the restore said of it.
                                type: string
                            type: object
                          type: array
                      type: object
                    type: array
                  id:
                    description: Names the incident in annotations and Events; made
                      of the time of detection.
                    type: string
                  lastKnown:
                    description: 'What was last known good: the membership that a
                      quorum confirmed.'
                    properties:
                      admitted:
                        description: Pods of learners that may have a ticket and have
                          not joined.
                        items:
                          properties:
                            goneSince:
                              description: The last heartbeat of that node when the
                                pod was first missed there, or else the time of that
                                look.
                              type: string
                            name:
                              description: The name of the pod.
                              type: string
                            node:
                              description: The node where it was seen.
                              type: string
                          type: object
                        type: array
                      bootstrapped:
                        description: Whether the cluster once had all its members
                          healthy. Never becomes false again.
                        type: boolean
                      clusterId:
                        description: The cluster's id, in hexadecimal as etcd writes
                          it.
                        type: string
                      directory:
                        description: The data directory of all members, by its name
                          on each one's volume. Not there while it is the volume's
                          own top, as it is until a restore.
                        type: string
                      diverged:
                        description: True if the members were read from volumes of
                          different moments. None of them starts before a rebuild.
                        type: boolean
                      members:
                        description: The members, sorted by id.
                        items:
                          properties:
                            learner:
                              description: Whether it is a learner, which has no vote.
                              type: boolean
                            memberId:
                              description: The member's id, in hexadecimal as etcd
                                writes it.
                              type: string
                            name:
                              description: The member's name, which is its pod's.
                              type: string
                            node:
                              description: The node that its pod was last on, with
                                a quorum or without.
                              type: string
                            revision:
                              description: The newest revision it had; 0 where it
                                was never seen.
                              type: integer
                            seenAt:
                              description: When it last answered.
                              type: string
                            strandedSince:
                              description: Since when no node has been able to mount
                                its volume. Not there while one can.
                              type: string
                            volumeUid:
                              description: The uid of the claim that held its data
                                when it was last healthy.
                              type: string
                          type: object
                        type: array
                      raftIndex:
                        description: A raft index at which these were the voters.
                        type: integer
                      removed:
                        description: Former members that may still run.
                        items:
                          properties:
                            name:
                              description: The name of its pod.
                              type: string
                            node:
                              description: The node where it last ran.
                              type: string
                            since:
                              description: When it was removed or lost its claim.
                              type: string
                          type: object
                        type: array
                    type: object
                  message:
                    description: The reason in a sentence.
                    type: string
                  noReturnAt:
                    description: 'The point of no return: when the survivor was first
                      about to be started in its new directory. From then on no other
                      survivor is chosen.'
                    type: string
                  phase:
                    description: 'Where the recovery stands: Detecting, Rebuilding,
                      ScalingOut or Completed.'
                    type: string
                  plan:
                    description: What is going to be done, once nothing stands in
                      the way; from the commit on, what was decided upon.
                    properties:
                      backup:
                        description: The backup that the cluster is rebuilt from,
                          since no member has its data, or as an EtcdRestore asks.
                        properties:
                          name:
                            description: Where it is in the bucket.
                            type: string
                          revision:
                            description: The last revision in it.
                            type: integer
                          takenAt:
                            description: Everything that was written before is in
                              it.
                            type: string
                        type: object
                      complete:
                        description: Whether the disks show that the survivor has
                          every acknowledged write.
                        type: boolean
                      databaseBytes:
                        description: How many bytes the survivor's database has, by
                          its own account; a restore takes as many again, and more
                          for a write-ahead log.
                        type: integer
                      doubtfulVolumes:
                        description: PersistentVolumes that may have later writes
                          than the backup.
                        items:
                          type: string
                        type: array
                      drains:
                        description: Whether the survivor's log has entries that its
                          database lacks.
                        type: boolean
                      hash:
                        description: Names this plan and the evidence it rests upon.
                          In mode Approve, annotate the EtcdCluster with operator.etcd.io/approve-recovery
                          and this value to have it carried out.
                        type: string
                      passedOver:
                        description: Members that were seen at a later revision than
                          the survivor has, and were waited for in vain.
                        items:
                          properties:
                            memberId:
                              description: The member's id, in hexadecimal as etcd
                                writes it.
                              type: string
                            name:
                              description: The member's name, which is its pod's.
                              type: string
                            revision:
                              description: The newest revision it was seen at.
                              type: integer
                            volumeUid:
                              description: The uid of the claim with its data.
                              type: string
                          type: object
                        type: array
                      request:
                        description: The EtcdRestore for which the cluster goes back
                          to the backup's revision.
                        properties:
                          id:
                            description: Its uid.
                            type: string
                          name:
                            description: Its name.
                            type: string
                        type: object
                      revisionBump:
                        description: By how much a restore raises the revision.
                        type: integer
                      strategy:
                        description: 'How the cluster is rebuilt: Restore or ForceNewCluster.'
                        type: string
                      survivor:
                        description: The voter that the cluster is rebuilt from, as
                          it stood when chosen.
                        properties:
                          basis:
                            description: 'Where these figures are from. Answered:
                              the member answered when it was chosen, as also where
                              this is not written. LastSeen: it served no clients,
                              and its disk had that revision, or it was last seen
                              at it; it may have later ones.'
                            type: string
                          memberId:
                            description: The member's id, in hexadecimal as etcd writes
                              it.
                            type: string
                          name:
                            description: The member's name, which is its pod's.
                            type: string
                          ordinal:
                            description: The pod's ordinal in the StatefulSet.
                            type: integer
                          raftIndex:
                            description: The committed raft index that it had, or
                              the last one on its disk if it did not answer; 0 where
                              it is not known.
                            type: integer
                          raftTerm:
                            description: The raft term that it was in; 0 where it
                              is not known.
                            type: integer
                          revision:
                            description: The newest revision that it had; at least
                              that, where basis is LastSeen.
                            type: integer
                        type: object
                      unusableVolumes:
                        description: The uids of the voters' claims whose database
                          was found damaged or missing.
                        items:
                          type: string
                        type: array
                      why:
                        description: Why it is another strategy than the one asked
                          for.
                        type: string
                    type: object
                  preservedCopy:
                    description: The copy of the survivor's database that an older
                      release made before it changed the original.
                    properties:
                      bytes:
                        description: Its size in bytes.
                        type: integer
                      location:
                        description: Where it is.
                        type: string
                      madeAt:
                        description: When it was made.
                        type: string
                      sha256:
                        description: The SHA-256 of the whole file, in hexadecimal.
                        type: string
                    type: object
                  reason:
                    description: Why the phase is what it is, or what it waits for,
                      in one word.
                    type: string
                  replacements:
                    description: The last members that were replaced for their data,
                      oldest first.
                    items:
                      properties:
                        at:
                          description: When it was given up.
                          type: string
                        memberId:
                          description: The member's id, in hexadecimal as etcd writes
                            it.
                          type: string
                        message:
                          description: Why, and which PersistentVolume is kept.
                          type: string
                        name:
                          description: The member's name, which is its pod's.
                          type: string
                        volumeUid:
                          description: The uid of the claim that held its data.
                          type: string
                      type: object
                    type: array
                  restore:
                    description: The new directory that is made of the survivor's
                      data, as it stands.
                    properties:
                      capacity:
                        description: How many bytes the volume had then, where that
                          was known.
                        type: integer
                      directory:
                        description: The directory on the survivor's volume that this
                          try makes.
                        type: string
                      drains:
                        description: Whether this try keeps the entries that only
                          the survivor's log has.
                        type: boolean
                      endedSessions:
                        description: How many leases were revoked before the survivor
                          served, because writes may be lost.
                        type: integer
                      furthestRevision:
                        description: The highest revision at which a try ended, if
                          the plan has less.
                        type: integer
                      kept:
                        description: 'What the directory is certain to have. AllOfItsDisk:
                          everything that the survivor''s disk held. AllAcknowledged:
                          every acknowledged write.'
                        type: string
                      number:
                        description: The number of the try, the first being 1.
                        type: integer
                      replayed:
                        description: How far the continuous log was replayed onto
                          the backup or the survivor's data.
                        properties:
                          receivedAt:
                            description: When the log got it. Absent if the log added
                              nothing.
                            type: string
                          replacedFrom:
                            description: From this revision on, the log replaced entries
                              of the survivor that were never committed.
                            type: integer
                          revision:
                            description: The last revision.
                            type: integer
                          stoppedBy:
                            description: Why later revisions could not be replayed.
                            type: string
                        type: object
                      since:
                        description: When the rebuild began. For older releases.
                        type: string
                      statefulSet:
                        description: The uid and generation of the StatefulSet when
                          this try was ordered or taken up again.
                        type: string
                      topUp:
                        description: The continuous log from which the survivor's
                          data can be topped up.
                        properties:
                          storedRevision:
                            description: The log was proven to have this revision.
                              It may have later ones.
                            type: integer
                          timeline:
                            description: The directory of the log.
                            type: string
                          whyNot:
                            description: Why the survivor gets nothing from the log.
                            type: string
                        type: object
                      unseenTry:
                        description: The first try whose pod or claim was gone before
                          its directory could be used.
                        type: integer
                      unusable:
                        description: Whether the directory must not be used, since
                          its pod failed or the survivor ran since.
                        type: boolean
                      unusableFiles:
                        description: Which of the backup and its copy was damaged
                          or missing when it was last tried.
                        items:
                          type: string
                        type: array
                      whyNotDrained:
                        description: Why such entries are not kept.
                        type: string
                    type: object
                  spentChoice:
                    description: The value that operator.etcd.io/recover-cluster-from
                      had while the cluster had a quorum. It has no effect on a later
                      loss.
                    type: integer
                  startedAt:
                    description: When the rebuild was committed to.
                    type: string
                  step:
                    description: 'Where a rebuild stands: Fence, Stop, Restore, Adopt,
                      Verify, and by ForceNewCluster Disarm and VerifyAgain; or Abandon,
                      where the survivor is abandoned. Only in phase Rebuilding.'
                    type: string
                  stepSince:
                    description: When the current phase or step was entered.
                    type: string
                  survivor:
                    description: The same as plan.survivor, once a rebuild has begun.
                      For older releases.
                    properties:
                      basis:
                        description: 'Where these figures are from. Answered: the
                          member answered when it was chosen, as also where this is
                          not written. LastSeen: it served no clients, and its disk
                          had that revision, or it was last seen at it; it may have
                          later ones.'
                        type: string
                      memberId:
                        description: The member's id, in hexadecimal as etcd writes
                          it.
                        type: string
                      name:
                        description: The member's name, which is its pod's.
                        type: string
                      ordinal:
                        description: The pod's ordinal in the StatefulSet.
                        type: integer
                      raftIndex:
                        description: The committed raft index that it had, or the
                          last one on its disk if it did not answer; 0 where it is
                          not known.
                        type: integer
                      raftTerm:
                        description: The raft term that it was in; 0 where it is not
                          known.
                        type: integer
                      revision:
                        description: The newest revision that it had; at least that,
                          where basis is LastSeen.
                        type: integer
                    type: object
                  unusableBackups:
                    description: The backups that were found damaged or missing, the
                      newest first.
                    items:
                      properties:
                        backup:
                          description: Which backup it is.
                          properties:
                            name:
                              description: Where it is in the bucket.
                              type: string
                            revision:
                              description: The last revision in it.
                              type: integer
                            takenAt:
                              description: Everything that was written before is in
                                it.
                              type: string
                          type: object
                        why:
                          description: What the restore said of it.
                          type: string
                      type: object
                    type: array
                type: object
              rotation:
                description: The last rotation of the secrets. Condition SecretsRotated
                  explains it.
                properties:
                  askedAt:
                    description: The time in the annotation operator.etcd.io/rotate-secrets.
                    type: string
                  formerCas:
                    description: Hashes of the public keys of the former CAs.
                    items:
                      type: string
                    type: array
                  revokedAt:
                    description: When the former logins were removed. A restore of
                      an older backup removes them again.
                    type: string
                  since:
                    description: When that step began. With Done, the former secrets
                      had stopped working by then.
                    type: string
                  step:
                    description: HandingOut, Overlapping, Revoking, Restarting or
                      Done.
                    type: string
                type: object
            type: object
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name must start with a letter, hold only lower-case letters,
            digits and dashes, and have at most 50 characters: a Service and pods
            are named after it'
          rule: self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && size(self.metadata.name)
            <= 50
        - message: 'spec is required: give at least spec.size and spec.version'
          rule: has(self.spec)
    served: true
    storage: true
    subresources:
      scale:
        specReplicasPath: .spec.size
        statusReplicasPath: .status.currentReplicas
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/component: definition
    app.kubernetes.io/name: requorum
  name: etcdkeyrestores.operator.etcd.io
spec:
  group: operator.etcd.io
  names:
    kind: EtcdKeyRestore
    plural: etcdkeyrestores
    singular: etcdkeyrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef
      name: Cluster
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: Phase
      priority: 0
      type: string
    - jsonPath: .status.progress.written
      name: Written
      priority: 0
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .status.message
      name: Message
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              at:
                description: The time whose keys come back, such as 2026-12-23T09:14:07Z.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: 'spec.at must be a time with a zone, such as 2026-12-23T09:14:07Z
                    or 2026-12-23T10:14:07+01:00, on a day that exists. CST, CDT,
                    IST and PST name several zones: use an offset such as -06:00'
                  rule: self.matches('(?i)^([+-]?[0-9]{4,}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T
                    ]([01][0-9]|2[0-4])(:[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?)?
                    ?(([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}
                    ([A-Z]{3,5}|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}))|((MON|TUE|WED|THU|FRI|SAT|SUN),?
                    +)?((JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC) +(0?[1-9]|[12][0-9]|3[01])|(0?[1-9]|[12][0-9]|3[01])
                    (JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)) +([0-9]{4}
                    +(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                    [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                    [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)
                    [0-9]{4}))$')
              clusterRef:
                description: The name of an EtcdCluster in the same namespace.
                maxLength: 50
                pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                type: string
              into:
                description: The keys are written with this in the place of prefix,
                  and mode applies to the keys there.
                maxLength: 1024
                type: string
              mode:
                default: Missing
                description: Missing creates the keys that are missing. Changed also
                  resets those with another value. Exact also deletes those that did
                  not exist.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: spec.mode must be Missing, Changed or Exact
                  rule: self in ['Missing', 'Changed', 'Exact']
              prefix:
                description: The keys that begin with this come back, such as /shop/orders/.
                maxLength: 1024
                type: string
                x-kubernetes-validations:
                - message: 'spec.prefix must not be empty: name one such as /shop/.
                    An EtcdRestore takes all keys back'
                  rule: self != ''
              revision:
                description: The revision whose keys come back.
                type: integer
                x-kubernetes-validations:
                - message: spec.revision must be 1 or more, such as 4711
                  rule: self >= 1
            required:
            - clusterRef
            - prefix
            type: object
            x-kubernetes-validations:
            - message: spec must have exactly one of at and revision
              rule: has(self.at) != has(self.revision)
            - message: 'spec.into must not overlap spec.prefix: for /shop/, take one
                such as /restored/shop/'
              rule: '!has(self.into) || !(self.into.startsWith(self.prefix) || self.prefix.startsWith(self.into))'
            - message: 'spec is immutable: create another EtcdKeyRestore'
              rule: self == oldSelf
          status:
            default:
              observedGeneration: 0
            properties:
              conditions:
                description: Ready, and Stalled if it has failed.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              lostPods:
                description: How many pods have ended early since the last write.
                type: integer
              message:
                description: The plan, what it waits for or does, or its result.
                type: string
              observedGeneration:
                description: The generation of the manifest that the operator observed
                  last.
                type: integer
              phase:
                description: Pending, Checking, AwaitingApproval, Running, Succeeded
                  or Failed. The last two are final.
                type: string
              plan:
                description: What a human approves.
                properties:
                  bytes:
                    description: The size of the keys and values that are written.
                    type: integer
                  clusterId:
                    description: The id of the cluster that the keys were compared
                      with.
                    type: string
                  comparedAt:
                    description: Its revision then. A key that changes later is not
                      written.
                    type: integer
                  file:
                    description: The backup onto which the log is replayed.
                    type: string
                  hash:
                    description: To approve the plan, annotate the EtcdCluster with
                      operator.etcd.io/approve-key-restore and this value.
                    type: string
                  keys:
                    description: Numbers of keys.
                    properties:
                      create:
                        description: Those that come back.
                        type: integer
                      delete:
                        description: Those that are deleted.
                        type: integer
                      kept:
                        description: Those that were written since, and that spec.mode
                          leaves.
                        type: integer
                      leased:
                        description: Those that had or have a lease. They are left
                          out.
                        type: integer
                      reset:
                        description: Those that get their former value.
                        type: integer
                      same:
                        description: Those that have their former value.
                        type: integer
                      stored:
                        description: Those that the prefix had.
                        type: integer
                      tooLarge:
                        description: Those that fit into no transaction. They are
                          left out.
                        type: integer
                    type: object
                  revision:
                    description: The revision whose keys come back.
                    type: integer
                  time:
                    description: When the log got that revision, or when the backup
                      was taken.
                    type: string
                  whyNoLater:
                    description: Why the data may end before spec.at.
                    type: string
                type: object
              progress:
                description: What has become of the writes. It is there once the plan
                  is approved.
                properties:
                  changedMeanwhile:
                    description: How many were left out, because an application changed
                      them after the plan.
                    type: integer
                  revisionBefore:
                    description: The revision before the first write. Restore it to
                      undo this restore.
                    type: integer
                  written:
                    description: How many keys were created, reset or deleted as planned.
                    type: integer
                type: object
              timeline:
                description: The timeline of the cluster for which the plan was approved.
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: 'spec is required, such as {clusterRef: demo, prefix: /shop/, revision:
            4711}'
          rule: has(self.spec)
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/component: definition
    app.kubernetes.io/name: requorum
  name: etcdrestores.operator.etcd.io
spec:
  group: operator.etcd.io
  names:
    kind: EtcdRestore
    plural: etcdrestores
    singular: etcdrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .spec.clusterRef
      name: Cluster
      priority: 0
      type: string
    - jsonPath: .status.data.revision
      name: Revision
      priority: 0
      type: integer
    - jsonPath: .status.message
      name: Message
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: Phase
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              at:
                description: A time such as 2026-12-23T09:14:07Z. All that was written
                  later is discarded.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: 'spec.at must be a time with a zone, such as 2026-12-23T09:14:07Z
                    or 2026-12-23T10:14:07+01:00, on a day that exists. CST, CDT,
                    IST and PST name several zones: use an offset such as -06:00'
                  rule: self.matches('(?i)^([+-]?[0-9]{4,}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T
                    ]([01][0-9]|2[0-4])(:[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?)?
                    ?(([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}
                    ([A-Z]{3,5}|[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}))|((MON|TUE|WED|THU|FRI|SAT|SUN),?
                    +)?((JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC) +(0?[1-9]|[12][0-9]|3[01])|(0?[1-9]|[12][0-9]|3[01])
                    (JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)) +([0-9]{4}
                    +(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                    [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)|(([01]?[0-9]|2[0-3]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?|(0?[1-9]|1[0-2]):[0-5][0-9](:([0-5][0-9]|60)([.,][0-9]{0,9})?)?
                    [AP]M) ([+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}|ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z)
                    [0-9]{4}))$')
              clusterRef:
                description: The name of an EtcdCluster in the same namespace.
                maxLength: 50
                pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                type: string
              revision:
                description: The last revision that is kept.
                type: integer
                x-kubernetes-validations:
                - message: spec.revision must be 1 or more, such as 4711
                  rule: self >= 1
            required:
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: spec must have exactly one of at and revision
              rule: has(self.at) != has(self.revision)
            - message: 'spec is immutable: create another EtcdRestore'
              rule: self == oldSelf
          status:
            default:
              observedGeneration: 0
            properties:
              conditions:
                description: Ready, and Stalled if it has failed.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              data:
                description: What the cluster goes back to.
                properties:
                  checkedAt:
                    description: When a pod last fetched this data.
                    type: string
                  checkedBy:
                    description: The uid of that pod.
                    type: string
                  file:
                    description: The backup onto which the log is replayed.
                    type: string
                  node:
                    description: Its node.
                    type: string
                  revision:
                    description: The last revision that is kept.
                    type: integer
                  time:
                    description: When the log got that revision, or when the backup
                      was taken.
                    type: string
                  whyNoLater:
                    description: Why the data may end before spec.at.
                    type: string
                type: object
              incident:
                description: The id of its incident in status.recovery of the EtcdCluster.
                type: string
              message:
                description: The plan, what it waits for or does, or its result.
                type: string
              observedGeneration:
                description: The generation of the manifest that the operator observed
                  last.
                type: integer
              phase:
                description: Pending, Checking, AwaitingApproval, Running, Succeeded
                  or Failed. The last two are final.
                type: string
              plan:
                description: What a human approves. It is there until the restore
                  begins.
                properties:
                  discardedRevisionsAtLeast:
                    description: How many revisions were written after data.revision,
                      so far.
                    type: integer
                  hash:
                    description: To approve the restore, annotate the EtcdCluster
                      with operator.etcd.io/approve-recovery and this value.
                    type: string
                type: object
            type: object
        type: object
        x-kubernetes-validations:
        - message: 'spec is required, such as {clusterRef: demo, at: ''2026-12-23T09:14:07Z''}'
          rule: has(self.spec)
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/component: definition
    app.kubernetes.io/name: requorum
  name: etcdusers.operator.etcd.io
spec:
  group: operator.etcd.io
  names:
    kind: EtcdUser
    plural: etcdusers
    singular: etcduser
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterRef.name
      name: Cluster
      priority: 0
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              access:
                description: The keys that the user may use.
                items:
                  properties:
                    permission:
                      description: Read, Write or ReadWrite.
                      pattern: ^(Read|Write|ReadWrite)$
                      type: string
                    prefix:
                      description: All keys that begin with this, such as /service/.
                        The empty prefix stands for all keys.
                      maxLength: 1024
                      type: string
                  required:
                  - permission
                  - prefix
                  type: object
                maxItems: 64
                minItems: 1
                type: array
              clusterRef:
                description: The EtcdCluster. Immutable.
                properties:
                  name:
                    maxLength: 50
                    pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  namespace:
                    description: The default is the namespace of the EtcdUser.
                    pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    type: string
                required:
                - name
                type: object
              login:
                default: Password
                description: 'How the user logs in: with a Password, or with a Certificate
                  if the cluster demands one from clients. With a password, etcd''s
                  Go client can open no new watch after its token has ended, so give
                  such programs a Certificate.'
                pattern: ^(Password|Certificate)$
                type: string
              secret:
                description: The Secret with the address and the login, in the namespace
                  of the EtcdUser.
                properties:
                  keys:
                    additionalProperties:
                      type: string
                    description: 'Other names for its keys, such as {ca.crt: etcd-client-ca.crt}.'
                    maxProperties: 8
                    type: object
                    x-kubernetes-validations:
                    - message: spec.secret.keys can rename only endpoint, address,
                        username, password, ca.crt, tls.crt, tls.key and rebuild
                      rule: self.all(key, key in ['endpoint', 'address', 'username',
                        'password', 'ca.crt', 'tls.crt', 'tls.key', 'rebuild'])
                  name:
                    description: The default is <name>-etcd. Immutable.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                type: object
            required:
            - access
            - clusterRef
            type: object
            x-kubernetes-validations:
            - message: 'spec.clusterRef is immutable: create another EtcdUser'
              rule: self.clusterRef == oldSelf.clusterRef
            - message: 'spec.secret.name is immutable: create another EtcdUser'
              rule: 'has(self.secret) && has(self.secret.name) ? has(oldSelf.secret)
                && has(oldSelf.secret.name) && self.secret.name == oldSelf.secret.name
                : !has(oldSelf.secret) || !has(oldSelf.secret.name)'
          status:
            default:
              observedGeneration: 0
            properties:
              conditions:
                description: Ready.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  type: object
                type: array
              login:
                description: Which login the user has. Each one has another username.
                properties:
                  issued:
                    description: Whether the Secret has had it.
                    type: boolean
                  keepsFormer:
                    description: Whether the login before it works until that rotation
                      revokes it.
                    type: boolean
                  number:
                    description: How many it had before.
                    type: integer
                  rotation:
                    description: The last rotation of the cluster's secrets that the
                      user has followed.
                    type: string
                type: object
              nextLook:
                description: When they are looked at again in any case.
                type: string
              observedGeneration:
                description: The generation of the manifest that the operator observed
                  last.
                type: integer
              username:
                description: The name of the user in etcd.
                type: string
              writtenFor:
                description: A hash of all that user and Secret were written for.
                  They are looked at again when it changes.
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: 'spec is required: give at least spec.clusterRef and spec.access'
          rule: has(self.spec)
        - message: 'metadata.name must have at most 200 characters: a Secret is named
            after it'
          rule: size(self.metadata.name) <= 200
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum
  namespace: requorum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-leader
  namespace: requorum
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - requorum
  resources:
  - leases
  verbs:
  - get
  - update
  - patch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-clusters
rules:
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters/status
  verbs:
  - patch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters/finalizers
  verbs:
  - update
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdbackups
  - etcdrestores
  - etcdkeyrestores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdbackups/status
  - etcdrestores/status
  - etcdkeyrestores/status
  verbs:
  - patch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdusers
  verbs:
  - get
  - list
  - watch
  - create
  - delete
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdusers/status
  verbs:
  - patch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdusers/finalizers
  verbs:
  - update
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - get
  - list
  - watch
  - create
  - patch
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
  - create
  - patch
- apiGroups:
  - cert-manager.io
  resources:
  - certificates
  verbs:
  - get
  - create
  - patch
  - delete
- apiGroups:
  - cert-manager.io
  resources:
  - issuers
  verbs:
  - get
  - create
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
  - create
  - delete
- apiGroups:
  - ""
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - podtemplates
  verbs:
  - get
  - create
  - patch
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - create
  - patch
  - delete
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - get
  - create
  - delete
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: requorum
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: requorum-edit
rules:
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  - etcdbackups
  - etcdrestores
  - etcdkeyrestores
  - etcdusers
  verbs:
  - get
  - list
  - watch
  - create
  - update
  - patch
  - delete
  - deletecollection
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters/scale
  verbs:
  - get
  - update
  - patch
- apiGroups:
  - ""
  resources:
  - podtemplates
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-nodes
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - persistentvolumes
  verbs:
  - get
  - list
  - patch
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
- apiGroups:
  - cert-manager.io
  resources:
  - clusterissuers
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: requorum
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: requorum-view
rules:
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  - etcdbackups
  - etcdrestores
  - etcdkeyrestores
  - etcdusers
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-leader
  namespace: requorum
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: requorum-leader
subjects:
- kind: ServiceAccount
  name: requorum
  namespace: requorum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-clusters
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: requorum-clusters
subjects:
- kind: ServiceAccount
  name: requorum
  namespace: requorum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: requorum-nodes
subjects:
- kind: ServiceAccount
  name: requorum
  namespace: requorum
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-metrics
  namespace: requorum
spec:
  ports:
  - name: metrics
    port: 8080
    targetPort: http
  selector:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
---
apiVersion: scheduling.k8s.io/v1
description: The Requorum operator, which is needed most when nodes are lost and the
  others are full.
kind: PriorityClass
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum
value: 1000000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum
  namespace: requorum
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: requorum
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: requorum
    spec:
      automountServiceAccountToken: true
      containers:
      - env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        image: requorum/operator:0.1.0-SNAPSHOT
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 12
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 10
          timeoutSeconds: 10
        name: operator
        ports:
        - containerPort: 8080
          name: http
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 5
          timeoutSeconds: 10
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            memory: 192Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 5
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      priorityClassName: requorum
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: requorum
      terminationGracePeriodSeconds: 15
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: operator
            app.kubernetes.io/name: requorum
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum
  namespace: requorum
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: requorum
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum-leader
spec:
  distinguisherMethod:
    type: ByUser
  matchingPrecedence: 200
  priorityLevelConfiguration:
    name: leader-election
  rules:
  - resourceRules:
    - apiGroups:
      - coordination.k8s.io
      namespaces:
      - '*'
      resources:
      - leases
      verbs:
      - get
      - create
      - update
      - patch
    subjects:
    - kind: ServiceAccount
      serviceAccount:
        name: requorum
        namespace: requorum
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: requorum
  name: requorum
  namespace: requorum
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
  - ports:
    - port: 2379
      protocol: TCP
    - port: 2380
      protocol: TCP
    - port: 2381
      protocol: TCP
    to:
    - namespaceSelector: {}
  ingress:
  - ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: requorum
  policyTypes:
  - Ingress
  - Egress
