import Containers
import EngineAPI
import Storage

/// INFO: sections of `name:value` lines. A field that Loupe does not measure is left out.
enum InfoCommand {
  private static let standard = [
    "server", "clients", "memory", "persistence", "stats", "replication", "cpu", "modules",
    "errorstats", "cluster", "keyspace",
  ]
  private static let everything = standard + ["commandstats"]

  static func run(_ call: Call) throws(EngineError) -> Reply {
    var wanted: [String] = []
    for word in call.words(from: 1) {
      switch word.text.lowercased() {
      case "default": wanted += standard
      case "all", "everything": wanted += everything
      case let name: wanted.append(name)
      }
    }
    if wanted.isEmpty { wanted = standard }
    let sections = everything.filter(wanted.contains).map { name in
      "# \(name == "cpu" ? "CPU" : name.prefix(1).uppercased() + name.dropFirst())\r\n"
        + serverLines(of: name, call).map { $0 + "\r\n" }.joined()
    }
    let text = sections.joined(separator: "\r\n")
    return call.client.protocolVersion == 3
      ? .verbatim(format: "txt", Array(text.utf8)) : .text(text)
  }

  /// The lines of a section, with the values that depend on the server's role.
  private static func serverLines(of section: String, _ call: Call) -> [String] {
    let standalone = lines(of: section, call) + processLines(of: section, call)
    guard let own = call.client.engine.delegate?.infoLines(of: section) else { return standalone }
    guard section != "replication" else { return own }
    func name(_ line: String) -> Substring { line.prefix { $0 != ":" } }
    return standalone.map { line in own.first { name($0) == name(line) } ?? line }
      + own.filter { line in !standalone.contains { name($0) == name(line) } }
  }

  private static func lines(of section: String, _ call: Call) -> [String] {
    let statistics = call.keyspace.statistics.pointee
    let inert = call.keyspace.settings.pointee.inert
    switch section {
    case "server":
      let uptime = max(0, call.now - statistics.openedMilliseconds) / 1000
      return [
        "redis_version:\(ServerIdentity.version)", "redis_git_sha1:00000000", "redis_git_dirty:0",
        "redis_mode:standalone", "os:Loupe", "arch_bits:64",
        "run_id:\(runID(call.keyspace.hashSeed))", "tcp_port:\(port(call))",
        "server_time_usec:\(call.now * 1000)", "uptime_in_seconds:\(uptime)",
        "uptime_in_days:\(uptime / 86_400)", "hz:\(inert["hz"] ?? "10")",
        "configured_hz:\(inert["hz"] ?? "10")",
        "lru_clock:\(Keyspace.secondsClock(call.now))", "config_file:", "io_threads_active:0",
      ]
    case "clients": return clients(call)
    case "memory": return memory(call)
    case "persistence": return persistence(call)
    case "stats": return stats(statistics, call)
    case "replication":
      return [
        "role:master", "connected_slaves:0", "master_failover_state:no-failover",
        "master_replid:\(runID(call.keyspace.hashSeed))", "master_repl_offset:0",
        "second_repl_offset:-1", "repl_backlog_active:0",
        "repl_backlog_size:\(inert["repl-backlog-size"] ?? "1048576")",
        "repl_backlog_first_byte_offset:0", "repl_backlog_histlen:0",
      ]
    case "errorstats":
      return statistics.errorCounts.sorted { $0.key < $1.key }.map {
        "errorstat_\($0.key):count=\($0.value)"
      }
    case "cluster": return ["cluster_enabled:0"]
    case "commandstats": return commandStatistics(statistics)
    case "keyspace": return keyspace(call)
    default: return []
    }
  }

  /// A run ID of 40 hexadecimal digits, derived from the seed so that it is stable.
  private static func runID(_ seed: UInt64) -> String {
    withUnsafeBytes(of: seed.littleEndian, SHA1.text)
  }

  private static func clients(_ call: Call) -> [String] {
    let (sessions, keyspace) = (call.client.engine.sessions, call.keyspace)
    let blocking = keyspace.waits.all
    let groupReadCount = blocking.count { item in
      item.waits.contains { withWord($0.words[0]) { $0.isWord("xreadgroup") } }
    }
    let subscriberCount = sessions.count { $0.subscriptionCount + $0.shardChannels.count > 0 }
    return [
      "connected_clients:\(sessions.count)", "cluster_connections:0",
      "maxclients:\(keyspace.settings.pointee.clientCountMax)",
      "blocked_clients:\(keyspace.waits.count)",
      "tracking_clients:\(keyspace.watches.tracking.sessions.count)",
      "pubsub_clients:\(subscriberCount)",
      "watching_clients:\(sessions.count { !$0.watchedKeys.isEmpty })",
      "clients_in_timeout_table:\(keyspace.waits.timedCount)",
      "total_watched_keys:\(keyspace.watches.all.count)", "total_blocking_keys:\(blocking.count)",
      "total_blocking_keys_on_nokey:\(groupReadCount)",
    ]
  }

  private static func scripts(_ call: Call) -> [String] {
    let scripts = call.client.engine.scripts
    let libraries = call.keyspace.libraries
    return [
      "used_memory_scripts_eval:\(scripts.sizeBytes)", "number_of_cached_scripts:\(scripts.count)",
      "number_of_functions:\(libraries.reduce(0) { $0 + $1.functions.count })",
      "number_of_libraries:\(libraries.count)",
      "used_memory_functions:\(libraries.reduce(0) { $0 + $1.text.count })",
    ]
  }

  private static func memory(_ call: Call) -> [String] {
    let used = call.keyspace.heap.usedBytes
    let settings = call.keyspace.settings.pointee
    let peak = max(used, call.keyspace.statistics.pointee.peakMemoryBytes)
    let overhead = call.keyspace.tableSizeBytes
    func percent(_ part: Int, of whole: Int) -> String {
      Math.format(Double(part) * 100 / Double(max(whole, 1)), decimals: 2) + "%"
    }
    return [
      "used_memory:\(used)", "used_memory_human:\(MemorySize.text(used))",
      "used_memory_peak:\(peak)", "used_memory_peak_human:\(MemorySize.text(peak))",
      "used_memory_peak_perc:\(percent(used, of: peak))",
      "used_memory_overhead:\(overhead)", "used_memory_dataset:\(used - overhead)",
      "used_memory_dataset_perc:\(percent(used - overhead, of: used))",
    ] + scripts(call) + [
      "maxmemory:\(settings.maxMemoryBytes)",
      "maxmemory_human:\(MemorySize.text(settings.maxMemoryBytes))",
      "maxmemory_policy:\(settings.evictionPolicy.rawValue)", "mem_allocator:counted",
      "active_defrag_running:0", "lazyfree_pending_objects:0",
    ]
  }

  private static func persistence(_ call: Call) -> [String] {
    let statistics = call.keyspace.statistics.pointee
    let log = call.client.engine.store.log
    return [
      "loading:0", "async_loading:0",
      "rdb_changes_since_last_save:\(statistics.changeCount - statistics.changeCountAtSnapshot)",
      "rdb_bgsave_in_progress:0", "rdb_last_save_time:\(statistics.lastSaveSeconds)",
      "rdb_last_bgsave_status:\(statistics.hasLastSaveFailed ? "err" : "ok")",
      "rdb_last_bgsave_time_sec:\(statistics.lastSnapshotDurationSeconds)",
      "rdb_current_bgsave_time_sec:-1", "aof_enabled:1", "aof_rewrite_in_progress:0",
      "aof_rewrite_scheduled:0",
      "aof_last_rewrite_time_sec:\(statistics.lastSnapshotDurationSeconds)",
      "aof_current_rewrite_time_sec:-1",
      "aof_last_write_status:\(call.client.engine.store.health.isHealthy ? "ok" : "err")",
      "aof_last_bgrewrite_status:"
        + (call.client.engine.store.rewriteFailure == nil ? "ok" : "err"),
      "aof_current_size:\(log?.segmentSizeBytes ?? 0)",
      "aof_buffer_length:\(log?.bufferedSizeBytes ?? 0)",
      // The log is synced in the foreground, so no job ever waits.
      "aof_pending_bio_fsync:0",
    ]
  }

  private static func stats(_ statistics: Statistics, _ call: Call) -> [String] {
    [
      "total_connections_received:\(statistics.sessionsOpened)",
      "total_commands_processed:\(statistics.commandsProcessed)",
      "instantaneous_ops_per_sec:\(statistics.commandsPerSecond(now: call.now))",
      "rejected_connections:\(statistics.sessionsRejected)", "sync_full:0", "sync_partial_ok:0",
      "sync_partial_err:0",
      "expired_subkeys:\(statistics.expiredFields)",
      "expired_keys:\(statistics.expiredKeys)", "evicted_keys:\(statistics.evictedKeys)",
      "keyspace_hits:\(statistics.keyspaceHits)", "keyspace_misses:\(statistics.keyspaceMisses)",
      "pubsub_channels:\(call.keyspace.publications.activeChannels.count)",
      "pubsub_patterns:\(call.keyspace.publications.patternCount)",
      "pubsubshard_channels:\(call.keyspace.publications.activeShardChannels.count)",
      "latest_fork_usec:0", "tracking_total_keys:\(call.keyspace.watches.tracking.keyCount)",
      "tracking_total_items:\(call.keyspace.watches.tracking.itemCount)",
      "tracking_total_prefixes:\(call.keyspace.watches.tracking.prefixCount)",
      "total_error_replies:\(statistics.errorReplies)",
    ]
  }

  private static func commandStatistics(_ statistics: Statistics) -> [String] {
    CommandTable.shared.commands.enumerated().compactMap { index, command in
      let counts = statistics.commands[index]
      guard counts.calls + counts.rejected > 0 else { return nil }
      let microseconds = Double(counts.nanoseconds) / 1000
      let perCall = counts.calls == 0 ? 0 : microseconds / Double(counts.calls)
      return
        "cmdstat_\(command.name):calls=\(counts.calls),usec=\(Int(microseconds)),usec_per_call="
        + "\(Math.format(perCall, decimals: 2)),rejected_calls=\(counts.rejected)"
        + ",failed_calls=\(counts.failed)"
    }
  }

  private static let averagedCountMax = 1000

  private static func keyspace(_ call: Call) -> [String] {
    (0..<Keyspace.databaseCount).compactMap { index in
      let database = call.keyspace.databases[index]
      guard database.pointee.table.count > 0 else { return nil }
      let expiring = database.pointee.expiries.entries
      // With many keys, estimate the average TTL from a sample.
      let step = expiring.count / averagedCountMax + 1
      let left = stride(from: 0, to: expiring.count, by: step).map {
        max(0, (expiring[$0].expiry ?? call.now) - call.now)
      }
      // Divide before summing, because the sum could overflow 64 bits.
      let count = Int64(max(1, left.count))
      let average =
        left.reduce(0) { $0 + $1 / count } + left.reduce(0) { $0 + $1 % count } / count
      return
        "db\(index):keys=\(database.pointee.table.count),expires=\(expiring.count)"
        + ",avg_ttl=\(average),subexpiry=\(database.pointee.expiringHashes.count)"
    }
  }
}
