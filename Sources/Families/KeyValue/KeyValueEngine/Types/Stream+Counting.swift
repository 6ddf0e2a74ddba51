/// Consumer group progress: entries read and lag.
///
/// **Source:** Redis 7.4, t_stream.c: streamEstimateDistanceFromFirstEverEntry and its callers.
extension Stream {
  /// The consumers of all groups.
  var consumers: [UnsafeMutablePointer<StreamConsumer>] {
    (0..<groups.count).flatMap { index in
      let consumers = groups[index].pointee.consumers
      return (0..<consumers.count).map { consumers[$0] }
    }
  }

  /// Whether XDEL may have deleted an entry at or after `id`, which makes counting from there
  /// unreliable.
  func hasDeletions(from id: StreamID) -> Bool {
    guard length > 0, maxDeletedID != .zero else { return false }
    return id <= maxDeletedID
  }

  /// The number of entries ever added up to `id`, or nil if it cannot be determined.
  func entryCount(upTo id: StreamID) -> Int64? {
    if entriesAdded == 0 { return 0 }
    if length == 0, id <= lastID { return entriesAdded }
    if id != .zero, id < maxDeletedID { return nil }
    if id == lastID { return entriesAdded }
    if id > lastID { return nil }
    guard maxDeletedID == .zero || maxDeletedID < firstID else { return nil }
    if id < firstID { return entriesAdded &- Int64(length) }
    return id == firstID ? entriesAdded &- Int64(length) &+ 1 : nil
  }

  /// The number of entries that a group has not read yet, or nil if it cannot be determined.
  func lag(of group: StreamGroup) -> Int64? {
    if entriesAdded == 0 || length == 0 { return 0 }
    if group.lastID < firstID, maxDeletedID < firstID { return Int64(length) }
    if let read = group.entriesRead, !hasDeletions(from: group.lastID) {
      return entriesAdded &- read
    }
    return entryCount(upTo: group.lastID).map { entriesAdded &- $0 }
  }

  /// Advances a group's last delivered ID and its entries-read counter.
  func advance(_ group: UnsafeMutablePointer<StreamGroup>, to id: StreamID) {
    guard id > group.pointee.lastID else { return }
    if let read = group.pointee.entriesRead, group.pointee.lastID >= firstID,
      !hasDeletions(from: group.pointee.lastID)
    {
      group.pointee.entriesRead = read &+ 1
    } else if entriesAdded > 0 {
      group.pointee.entriesRead = entryCount(upTo: id)
    }
    group.pointee.lastID = id
  }
}
