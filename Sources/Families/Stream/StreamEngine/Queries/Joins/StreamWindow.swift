/// The records of one side of a join that may still find a partner, by key.
struct StreamWindow {
  struct Entry {
    var time: Int64
    var row: [QueryValue]
  }

  private var entries: [String: [Entry]] = [:]
  /// When it was last tidied.
  private var tidied: Int64 = .min

  mutating func add(_ row: [QueryValue], at time: Int64, for key: String) {
    entries[key, default: []].append(Entry(time: time, row: row))
  }

  func entries(of key: String, in times: ClosedRange<Int64>) -> [Entry] {
    (entries[key] ?? []).filter { times.contains($0.time) }
  }

  /// Forgets what is too old; not each time, so that it costs little.
  mutating func forget(before time: Int64, every interval: Int64) {
    guard tidied == .min || time.subtractingClamped(tidied) > interval else { return }
    tidied = time
    entries = entries.compactMapValues { list in
      let rest = list.filter { $0.time >= time }
      return rest.isEmpty ? nil : rest
    }
  }
}
