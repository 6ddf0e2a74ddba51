/// Redis settings that clients and scripts routinely set but that have no effect in Loupe, which
/// has no sockets, replicas or background processes. Values are stored and returned by CONFIG GET.
/// On a primary or a replica, ``ReplicationSetting`` takes precedence.
enum InertSettings {
  enum Form {
    case number, memory, flag, text
  }

  struct Setting: Sendable {
    let name: String
    /// The default value in Redis 7.0.
    let value: String

    private var form: Form {
      if Self.memorySizes.contains(name) { return .memory }
      return value == "yes" || value == "no" ? .flag : Int(value) == nil ? .text : .number
    }

    private static let memorySizes = [
      "active-defrag-ignore-bytes", "client-query-buffer-limit", "maxmemory-clients",
      "repl-backlog-size",
    ]

    /// The form in which CONFIG GET returns a valid value.
    func storedText(of word: Word) -> String {
      form == .memory ? MemorySize.bytes(word).map(String.init) ?? word.text : word.text
    }

    /// - Returns: an error message if the value is invalid; otherwise nil.
    func validationError(in word: Word) -> String? {
      switch form {
      case .number: word.integer == nil ? "argument couldn't be parsed into an integer" : nil
      case .memory:
        word.integer == nil && MemorySize.bytes(word) == nil
          ? "argument must be a memory value" : nil
      case .flag:
        ["yes", "no"].contains(word.text.lowercased()) ? nil : "argument must be 'yes' or 'no'"
      case .text: nil
      }
    }
  }

  static let all: [Setting] =
    [
      ("active-expire-effort", "1"), ("activedefrag", "no"), ("activerehashing", "yes"),
      ("aof-load-truncated", "yes"), ("aof-rewrite-incremental-fsync", "yes"),
      ("aof-use-rdb-preamble", "yes"),
      (
        "client-output-buffer-limit",
        "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60"
      ),
      ("client-query-buffer-limit", "1073741824"), ("dynamic-hz", "yes"), ("hz", "10"),
      ("lazyfree-lazy-eviction", "no"), ("lazyfree-lazy-expire", "no"),
      ("lazyfree-lazy-server-del", "no"), ("lazyfree-lazy-user-del", "no"),
      ("lazyfree-lazy-user-flush", "no"), ("list-compress-depth", "0"), ("loglevel", "notice"),
      ("maxmemory-clients", "0"),
      ("maxmemory-eviction-tenacity", "10"), ("no-appendfsync-on-rewrite", "no"),
      ("rdbchecksum", "yes"), ("rdbcompression", "yes"), ("stop-writes-on-bgsave-error", "yes"),
      ("tcp-keepalive", "300"),
    ].map { Setting(name: $0, value: $1) } + parse(more)

  /// Settings with fixed values, because there is no password and no other server.
  static let fixed = parse(
    """
    aclfile
    appenddirname appendonlydir
    appendfilename appendonly.aof
    bind
    cluster-enabled no
    daemonize no
    dbfilename dump.rdb
    dir .
    enable-debug-command yes
    enable-module-command no
    logfile
    masterauth
    masteruser
    min-replicas-to-write 0
    min-slaves-to-write 0
    pidfile
    port 0
    protected-mode yes
    replicaof
    requirepass
    slaveof
    supervised no
    syslog-enabled no
    tls-cluster no
    tls-port 0
    tls-replication no
    unixsocket
    """)

  private static let more = """
    acl-pubsub-default resetchannels
    acllog-max-len 128
    active-defrag-cycle-max 25
    active-defrag-cycle-min 1
    active-defrag-ignore-bytes 104857600
    active-defrag-max-scan-fields 1000
    active-defrag-threshold-lower 10
    active-defrag-threshold-upper 100
    always-show-logo no
    aof-disable-auto-gc no
    aof-timestamp-enabled no
    aof_rewrite_cpulist
    bgsave_cpulist
    bind-source-addr
    bio_cpulist
    cluster-allow-pubsubshard-when-down yes
    cluster-allow-reads-when-down no
    cluster-allow-replica-migration yes
    cluster-announce-bus-port 0
    cluster-announce-hostname
    cluster-announce-ip
    cluster-announce-port 0
    cluster-announce-tls-port 0
    cluster-config-file nodes.conf
    cluster-link-sendbuf-limit 0
    cluster-migration-barrier 1
    cluster-node-timeout 15000
    cluster-port 0
    cluster-preferred-endpoint-type ip
    cluster-replica-no-failover no
    cluster-replica-validity-factor 10
    cluster-require-full-coverage yes
    cluster-slave-no-failover no
    cluster-slave-validity-factor 10
    crash-log-enabled yes
    crash-memcheck-enabled yes
    disable-thp yes
    enable-protected-configs no
    ignore-warnings
    io-threads 1
    io-threads-do-reads no
    jemalloc-bg-thread yes
    latency-tracking yes
    latency-tracking-info-percentiles 50 99 99.9
    min-replicas-max-lag 10
    min-slaves-max-lag 10
    oom-score-adj no
    oom-score-adj-values 0 200 800
    proc-title-template {title} {listen-addr} {server-mode}
    propagation-error-behavior ignore
    rdb-del-sync-files no
    rdb-save-incremental-fsync yes
    repl-backlog-size 1048576
    repl-backlog-ttl 3600
    repl-disable-tcp-nodelay no
    repl-diskless-load disabled
    repl-diskless-sync yes
    repl-diskless-sync-delay 5
    repl-diskless-sync-max-replicas 0
    repl-ping-replica-period 10
    repl-ping-slave-period 10
    repl-timeout 60
    replica-announce-ip
    replica-announce-port 0
    replica-announced yes
    replica-ignore-disk-write-errors no
    replica-ignore-maxmemory yes
    replica-lazy-flush no
    replica-priority 100
    replica-read-only yes
    replica-serve-stale-data yes
    sanitize-dump-payload no
    server_cpulist
    set-proc-title yes
    shutdown-on-sigint default
    shutdown-on-sigterm default
    shutdown-timeout 10
    slave-announce-ip
    slave-announce-port 0
    slave-ignore-maxmemory yes
    slave-lazy-flush no
    slave-priority 100
    slave-read-only yes
    slave-serve-stale-data yes
    socket-mark-id 0
    syslog-facility local0
    syslog-ident redis
    tcp-backlog 511
    unixsocketperm 0
    """

  /// Parses one setting per line: its name, a space and its value.
  private static func parse(_ text: String) -> [Setting] {
    text.split(separator: "\n").map { line in
      let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
      return Setting(name: parts[0], value: parts.count > 1 ? parts[1] : "")
    }
  }
}
