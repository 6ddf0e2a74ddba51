import UnicodeText

/// Convenience constructors for the values that procedures return.
extension GraphValue {
  static func count(_ count: Int) -> GraphValue { .integer(Int64(count)) }

  static func texts(_ texts: [String]) -> GraphValue { .list(texts.map { .text($0) }) }

  /// False for null and for every value that is not a Boolean.
  var isTrue: Bool { if case .boolean(true) = self { true } else { false } }
}

extension GraphMap: ExpressibleByDictionaryLiteral {
  init(dictionaryLiteral entries: (String, GraphValue)...) { self.init(pairs: entries) }

  /// If a name is repeated, its last value wins.
  init(merging pairs: [(String, GraphValue)]) {
    self.init(entries: [])
    entries.reserveCapacity(pairs.count)
    guard pairs.count > 16 else {
      for (name, value) in pairs { set(name, value) }
      return
    }
    var indexes: [ExactText: Int] = [:]
    for (name, value) in pairs {
      if let index = indexes[ExactText(name)] {
        entries[index].value = value
      } else {
        indexes[ExactText(name)] = entries.count
        entries.append(Entry(name: name, value: value))
      }
    }
  }

  /// - Precondition: the names are distinct.
  init(pairs: [(String, GraphValue)]) {
    self.init(entries: pairs.map { Entry(name: $0, value: $1) })
  }
}
