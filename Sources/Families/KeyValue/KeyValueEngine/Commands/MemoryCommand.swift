import EngineAPI

/// MEMORY: reports memory usage.
enum MemoryCommand {
  static func run(_ call: Call) throws(EngineError) -> Reply {
    switch call[1].text.lowercased() {
    case "usage": return try usage(call)
    case "stats": return stats(call)
    case "doctor":
      throw .reply(
        "ERR MEMORY DOCTOR is not supported by Loupe", .unsupported,
        hint: "\\view kv.memory shows how memory is used")
    case "purge": return .ok
    case "malloc-stats": return .text("Loupe tracks its own allocations. See MEMORY STATS\n")
    case "help":
      return .array(
        [
          "MEMORY <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "STATS",
          "    Return information about the memory usage of the server.",
          "USAGE <key> [SAMPLES <count>]",
          "    Return memory in bytes used by <key> and its value. Nested values are",
          "    sampled up to <count> times (default: 5, 0 means sample all).",
          "HELP",
          "    Print this help.",
        ].map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "memory")
    }
  }

  private static func usage(_ call: Call) throws(EngineError) -> Reply {
    guard call.count >= 3 else { throw .wrongArgumentCount("memory|usage") }
    var sampleCount = Entry.sampleCountDefault
    if call.count > 3 {
      guard call.count == 5, call.isWord(3, "samples") else { throw .syntax }
      sampleCount = Int(try call.integer(at: 4))
      guard sampleCount >= 0 else { throw .syntax }
    }
    guard let entry = call.keyspace.peek(call[2], in: call.database, now: call.now) else {
      return .null
    }
    return .integer(Int64(entry.memoryBytes(sampleCount: sampleCount)))
  }

  private static func stats(_ call: Call) -> Reply {
    let used = Int64(call.keyspace.heap.usedBytes)
    let keys = Int64(call.keyspace.keyCount)
    let overhead = Int64(call.keyspace.tableSizeBytes)
    let fields: [Reply] = [
      .text("peak.allocated"),
      .integer(max(used, Int64(call.keyspace.statistics.pointee.peakMemoryBytes))),
      .text("total.allocated"), .integer(used),
      .text("overhead.total"), .integer(overhead),
      .text("keys.count"), .integer(keys),
      .text("keys.bytes-per-key"), .integer(keys == 0 ? 0 : used / keys),
      .text("dataset.bytes"), .integer(used - overhead),
    ]
    return call.client.protocolVersion == 3 ? .map(fields) : .array(fields)
  }
}

extension Keyspace {
  /// The slots of the databases' hash tables, which `\view kv.memory` shows as `tables`.
  var tableSizeBytes: Int {
    (0..<Self.databaseCount).reduce(0) { total, index in
      let table = databases[index].pointee.table
      return total + (table.main.slotCount + (table.old?.slotCount ?? 0)) * 8
    }
  }
}

extension Entry {
  /// The memory used by the key, its value, its hash table slot and its expiry queue entry.
  var memoryBytes: Int {
    let entryBytes = Heap.chunkSize(of: sizeBytes) + 8 + (hasExpiry ? 8 : 0)
    switch kind {
    case .none, .score, .inlineString, .integerString: return entryBytes
    case .blobString:
      return entryBytes + Heap.chunkSize(of: Blob(payload: payload).allocatedSizeBytes)
    default: return entryBytes + collectionSizeBytes
    }
  }
}
