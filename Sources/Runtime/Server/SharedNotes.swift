/// State shared by the connections of one protocol, under keys that their clients choose.
package final class SharedNotes {
  /// The maximum number of entries; the oldest are evicted first.
  private static let countMax = 10_000

  private var texts: [[UInt8]: String] = [:]
  private var keys: [[UInt8]] = []

  package subscript(key: [UInt8]) -> String? {
    get { texts[key] }
    set {
      guard let newValue else { return remove(key) }
      if texts.updateValue(newValue, forKey: key) == nil { keys.append(key) }
      if keys.count > Self.countMax { remove(keys[0]) }
    }
  }

  private func remove(_ key: [UInt8]) {
    texts[key] = nil
    keys.removeAll { $0 == key }
  }
}
