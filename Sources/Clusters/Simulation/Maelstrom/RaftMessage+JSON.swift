import EngineAPI

/// Encodes Raft messages as JSON arrays of the name, the term and the fields: `["vote", 3, 12, 2,
/// true, false]`.
///
/// Messages for snapshots and membership changes have no encoding, because Maelstrom nodes use
/// neither.
extension RaftMessage {
  /// The JSON encoding; nil for a message that has none.
  var json: JSON? {
    let parts: [JSON]
    switch content {
    case .requestVote(let index, let lastTerm, let isPreVote, let isTransfer):
      parts = ["vote", .int(index), .int(lastTerm), .bool(isPreVote), .bool(isTransfer)]
    case .requestVoteResponse(let isGranted, let isPreVote):
      parts = ["vote-answer", .bool(isGranted), .bool(isPreVote)]
    case .appendEntries(let index, let previousTerm, let entries, let commit):
      parts = [
        "append", .int(index), .int(previousTerm), .int(commit), .array(entries.map(\.json)),
      ]
    case .appendAccepted(let index): parts = ["accepted", .int(index)]
    case .appendRejected(let index, let hint, let hintTerm):
      parts = ["rejected", .int(index), .int(hint), .int(hintTerm)]
    case .heartbeat(let commit, let round): parts = ["heartbeat", .int(commit), .int(round)]
    case .heartbeatResponse(let round): parts = ["heartbeat-answer", .int(round)]
    case .forward(let request):
      guard case .statement(let text) = request.command else { return nil }
      parts = ["forward", .int(request.number), .string(text)]
    case .forwardResponse(let request, .refused(let reason)):
      parts = ["refused", .int(request), .string(reason)]
    // No response is forwarded, because the node that received a request responds when it applies
    // the entry.
    case .forwardResponse, .installSnapshot, .timeoutNow: return nil
    }
    return .array([parts[0], .int(term)] + parts.dropFirst())
  }

  /// Decodes a message; nil if it is malformed.
  init?(json: JSON) {
    guard case .array(let parts) = json, parts.count > 2, let name = parts[0].stringValue,
      let term = parts[1].intValue, let content = Self.content(name, Array(parts[2...]))
    else { return nil }
    self.init(term: term, content: content)
  }

  private static func content(_ name: String, _ parts: [JSON]) -> Content? {
    let numbers = parts.map { $0.intValue ?? 0 }
    switch (name, parts.count) {
    case ("vote", 4):
      return .requestVote(
        lastLogIndex: numbers[0], lastLogTerm: numbers[1], isPreVote: parts[2] == true,
        isTransfer: parts[3] == true)
    case ("vote-answer", 2):
      return .requestVoteResponse(isGranted: parts[0] == true, isPreVote: parts[1] == true)
    case ("append", 4):
      guard case .array(let list) = parts[3] else { return nil }
      let entries = list.compactMap(Entry.init(json:))
      guard entries.count == list.count else { return nil }
      return .appendEntries(
        prevLogIndex: numbers[0], prevLogTerm: numbers[1], entries: entries, commit: numbers[2])
    case ("accepted", 1): return .appendAccepted(index: numbers[0])
    case ("rejected", 3):
      return .appendRejected(index: numbers[0], hintIndex: numbers[1], hintTerm: numbers[2])
    case ("heartbeat", 2): return .heartbeat(commit: numbers[0], round: numbers[1])
    case ("heartbeat-answer", 1): return .heartbeatResponse(round: numbers[0])
    case ("forward", 2):
      return parts[1].stringValue.map {
        .forward(ClientRequest(number: numbers[0], command: .statement($0)))
      }
    case ("refused", 2):
      return parts[1].stringValue.map { .forwardResponse(numbers[0], .refused($0)) }
    default: return nil
    }
  }
}

extension Entry {
  /// Encodes an entry as `[term, request, text]`. A new leader's no-op entry has no text.
  fileprivate var json: JSON {
    guard case .statement(let text) = command else { return [.int(term), .int(request)] }
    return [.int(term), .int(request), .string(text)]
  }

  fileprivate init?(json: JSON) {
    guard case .array(let parts) = json, parts.count > 1, let term = parts[0].intValue,
      let request = parts[1].intValue
    else { return nil }
    let text = parts.count > 2 ? parts[2].stringValue : nil
    self.init(term: term, command: text.map { .statement($0) } ?? .nothing, request: request)
  }
}
