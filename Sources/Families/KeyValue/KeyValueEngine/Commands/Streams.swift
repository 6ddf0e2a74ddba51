import EngineAPI

/// The command table entries for streams.
extension CommandTable {
  static let streams: [Command] = streamEntries + streamGroups

  private static let streamEntries: [Command] = [
    Command("xadd", -5, [.write, .denyOutOfMemory, .fast], .one) { (call) throws(EngineError) in
      try StreamWriteCommands.add(call)
    },
    Command("xlen", 2, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      .integer(Int64(try call.findStream(call[1])?.pointee.length ?? 0))
    },
    Command("xrange", -4, .readOnly, .one) { (call) throws(EngineError) in
      try StreamRanges.read(call, reversed: false)
    },
    Command("xrevrange", -4, .readOnly, .one) { (call) throws(EngineError) in
      try StreamRanges.read(call, reversed: true)
    },
    Command("xdel", -3, [.write, .fast], .one) { (call) throws(EngineError) in
      try StreamWriteCommands.delete(call)
    },
    Command("xtrim", -4, .write, .one) { (call) throws(EngineError) in
      try StreamWriteCommands.trim(call)
    },
    Command("xsetid", -3, [.write, .denyOutOfMemory, .fast], .one) { (call) throws(EngineError) in
      try StreamWriteCommands.setID(call)
    },
    Command("xread", -4, [.readOnly, .blocking], .none.and(.streams)) {
      (call) throws(EngineError) in
      try StreamReadCommands.run(call, isGroup: false)
    },
    Command("xinfo", -2, .readOnly, .after("consumers", "groups", "stream")) {
      (call) throws(EngineError) in
      try StreamInfoCommand.run(call)
    },
  ]

  private static let streamGroups: [Command] = [
    Command("xreadgroup", -7, [.write, .blocking], .none.and(.streams)) {
      (call) throws(EngineError) in
      try StreamReadCommands.run(call, isGroup: true)
    },
    Command(
      "xgroup", -2, [.write, .denyOutOfMemory],
      .after("create", "createconsumer", "delconsumer", "destroy", "setid")
    ) { (call) throws(EngineError) in
      try StreamGroupCommands.run(call)
    },
    Command("xack", -4, [.write, .fast], .one) { (call) throws(EngineError) in
      try StreamGroupCommands.acknowledge(call)
    },
    Command("xpending", -3, .readOnly, .one) { (call) throws(EngineError) in
      try StreamPending.run(call)
    },
    Command("xclaim", -6, [.write, .fast], .one) { (call) throws(EngineError) in
      try StreamClaimCommands.claim(call)
    },
    Command("xautoclaim", -6, [.write, .fast], .one) { (call) throws(EngineError) in
      try StreamClaimCommands.claimIdle(call)
    },
  ]
}
