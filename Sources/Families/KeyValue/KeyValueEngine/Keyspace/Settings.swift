/// The settings that CONFIG controls, with Redis 7.4's defaults.
struct Settings: Equatable, Sendable {
  var notifications: EventClass = []
  /// `maxmemory`; 0 for no limit.
  var maxMemoryBytes = 0
  var evictionPolicy = EvictionPolicy.noEviction
  var evictionSamples = 5
  var lfuLogFactor = 10
  var lfuDecayTime = 1
  var logSync = LogSync.everySecond
  /// The log is rewritten once it has grown by this percentage since the last rewrite. 0 disables
  /// automatic rewrites.
  var logRewritePercentage = 100
  var logRewriteSizeMin = 64 << 20
  var hashListpackEntriesMax = 512
  var hashListpackValueMax = 64
  var setIntegersMax = 512
  var setListpackEntriesMax = 128
  var setListpackValueMax = 64
  var sortedSetListpackEntriesMax = 128
  var sortedSetListpackValueMax = 64
  /// The quicklist node limit. A positive value is an element count; -1 to -5 mean 4, 8, 16, 32 or
  /// 64 KiB.
  var listNodeSize = -2
  var streamNodeBytesMax = 4096
  var streamNodeEntriesMax = 100
  var sparseHyperLogLogBytesMax = 3000
  var slowlogMicroseconds = 10_000
  var slowlogLengthMax = 128
  /// LATENCY records events that take longer than this; 0 disables monitoring.
  var latencyThresholdMilliseconds = 0
  /// How long a script may run before other clients get BUSY; with 0 they always wait.
  var busyThresholdMilliseconds = 5000
  /// `maxclients`
  var clientCountMax = 10_000
  /// `timeout`; 0 for none.
  var idleTimeoutSeconds = 0
  /// `tracking-table-max-keys`; 0 for no limit.
  var trackedKeyCountMax = 1_000_000
  /// The values of ``InertSettings`` that differ from Redis's defaults, by name.
  var inert: [String: String] = [:]
}

/// The `appendfsync` policy: when the log is synced to disk.
enum LogSync: String, CaseIterable, Sendable {
  case always
  case everySecond = "everysec"
  case never = "no"

  // Avoids `==`, which would compare the string raw values several times per command.
  var isAlways: Bool { if case .always = self { true } else { false } }
  var isEverySecond: Bool { if case .everySecond = self { true } else { false } }
}

/// The `maxmemory-policy`: which keys are evicted when memory exceeds `maxmemory`.
enum EvictionPolicy: String, CaseIterable, Sendable {
  case noEviction = "noeviction"
  case allKeysLRU = "allkeys-lru"
  case volatileLRU = "volatile-lru"
  case allKeysLFU = "allkeys-lfu"
  case volatileLFU = "volatile-lfu"
  case allKeysRandom = "allkeys-random"
  case volatileRandom = "volatile-random"
  case volatileTTL = "volatile-ttl"

  var usesFrequency: Bool {
    switch self {
    case .allKeysLFU, .volatileLFU: true
    default: false
    }
  }

  /// Whether only keys with a TTL are evicted.
  var isVolatileOnly: Bool { rawValue.hasPrefix("volatile") }
}
