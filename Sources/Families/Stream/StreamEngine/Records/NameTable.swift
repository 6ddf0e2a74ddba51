import UnicodeText

/// A dictionary keyed by name. As in Kafka, names are compared bytewise.
typealias NameTable<Value> = [ExactText: Value]

extension Dictionary where Key == ExactText {
  subscript(name: String) -> Value? {
    get { self[ExactText(name)] }
    _modify { yield &self[ExactText(name)] }
  }

  mutating func removeValue(forKey name: String) -> Value? { removeValue(forKey: ExactText(name)) }

  var sortedNames: [String] { keys.sorted().map(\.text) }

  var sortedValues: [Value] { sorted { $0.key < $1.key }.map(\.value) }
}
