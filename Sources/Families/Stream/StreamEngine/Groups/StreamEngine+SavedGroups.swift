import EngineAPI

/// Serializes group membership and view-only state, which a disk image does not contain.
extension StreamEngine {
  var savedGroups: [UInt8] {
    let groups = broker.groups.sorted.filter {
      !$0.members.isEmpty || $0.state != .empty || !$0.history.rebalances.isEmpty
    }
    guard !groups.isEmpty || broker.focus != ViewFocus() else { return [] }
    var output: [UInt8] = []
    output.append(list: groups) { output, group in
      output.append(text: group.name)
      output.append(text: group.state.rawValue)
      output.append(number: group.generation)
      output.append(text: group.protocolType)
      output.append(text: group.assignor)
      output.append(text: group.leader)
      output.append(text: group.cause)
      output.append(list: group.members) { $1.encode(to: &$0) }
      group.history.encode(to: &output)
    }
    broker.focus.encode(to: &output)
    return output
  }

  /// Restores the state serialized by ``savedGroups``.
  func restoreGroups(_ bytes: [UInt8]) throws(EngineError) {
    let result = bytes.withUnsafeBytes { bytes -> Result<Void, RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        for _ in 0..<(try reader.count()) { try restoreGroup(&reader) }
        broker.focus = try ViewFocus(&reader)
        broker.updateEarliestExpiry()
        return .success(try reader.finish())
      } catch { return .failure(error) }
    }
    if case .failure(let fault) = result {
      throw .usage("invalid saved group state: \(fault.reason)")
    }
  }

  private func restoreGroup(_ reader: inout RecordReader) throws(RecordError) {
    let group = broker.groups.group(try reader.text())
    group.state = ConsumerGroup.State(rawValue: try reader.text()) ?? .empty
    group.generation = try reader.number()
    group.protocolType = try reader.text()
    group.assignor = try reader.text()
    group.leader = try reader.text()
    group.cause = try reader.text()
    group.setMembers(
      try reader.list { (reader) throws(RecordError) in try ConsumerGroup.Member(&reader) })
    group.history = try RebalanceHistory(&reader)
  }
}

extension ConsumerGroup.Member {
  fileprivate func encode(to output: inout [UInt8]) {
    output.append(text: id)
    output.append(text: clientID)
    output.append(optional: instanceID) { $0.append(text: $1) }
    output.append(list: topics) { $0.append(text: $1) }
    output.append(list: assignors) { $0.append(text: $1) }
    output.append(number: sessionTimeoutMilliseconds)
    output.append(list: owned) { $1.encode(to: &$0) }
    output.append(flag: hasJoined)
    output.append(optional: lastHeartbeat) { $0.append(number: $1) }
    output.append(optional: pollDeadline) { $0.append(number: $1) }
    output.append(optional: driver) { $1.encode(to: &$0) }
  }

  fileprivate init(_ reader: inout RecordReader) throws(RecordError) {
    id = try reader.text()
    clientID = try reader.text()
    instanceID = try reader.optional { (reader) throws(RecordError) in try reader.text() }
    topics = try reader.list { (reader) throws(RecordError) in try reader.text() }
    assignors = try reader.list { (reader) throws(RecordError) in try reader.text() }
    sessionTimeoutMilliseconds = try reader.number()
    owned = try reader.list { (reader) throws(RecordError) in try TopicPartition(&reader) }
    hasJoined = try reader.flag()
    lastHeartbeat = try reader.optional { (reader) throws(RecordError) in
      try reader.number(Int64.self)
    }
    pollDeadline = try reader.optional { (reader) throws(RecordError) in
      try reader.number(Int64.self)
    }
    driver = try reader.optional { (reader) throws(RecordError) in try DriverMemberState(&reader) }
  }
}
