import EngineAPI

/// Pipelining: runs several of a client's commands in one call to reduce per-command overhead.
extension KeyValueEngine {
  /// The commands of one call share a clock reading, so a call ends once they have taken this long.
  private static let pipelineNanosecondsMax: UInt64 = 1_000_000

  func execute(
    pipeline input: Word, for session: KeyValueSession, into results: inout PipelineResults
  ) throws(EngineError) {
    guard pause == nil, session.wait == nil, session.replyMode == .none else { return }
    let requests = pipelineReader.read(input)
    guard !requests.isEmpty else { return }
    try advance()
    pipelineReader.prefetch(requests, in: keyspace.databases[session.databaseIndex].pointee.table)
    defer {
      if session.protocolVersion != 2 {
        results.replies = results.replies.map(session.adaptedToProtocol)
      }
    }
    var nanoseconds: UInt64 = 0
    for request in requests {
      let changeCount = keyspace.changeCount
      defer {
        results.statements.append(
          .init(end: request.end, hasChangedData: keyspace.changeCount != changeCount))
      }
      do throws(EngineError) {
        results.replies.append(
          try respond(to: request.words, commandIndex: request.commandIndex, for: session))
      } catch {
        results.error = error
        return
      }
      nanoseconds &+= session.lastTrace.nanoseconds
      // An interrupt applies only to the command that was running.
      if nanoseconds >= Self.pipelineNanosecondsMax || environment.interrupt.isSet { return }
    }
  }
}
