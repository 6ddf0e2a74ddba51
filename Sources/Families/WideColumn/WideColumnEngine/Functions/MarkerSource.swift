import EngineAPI

/// Where the values of a statement's markers come from.
enum MarkerSource {
  /// From whoever hands over JSON.
  case parameters(Parameters)
  /// From a driver, in the protocol's binary form.
  case bound(BoundValues)
  /// From nowhere yet: the statement is being prepared, and what its markers are for is noted.
  case noted(MarkerNotes)

  static var none: MarkerSource { .parameters(.none) }

  /// No marker has a value.
  var isEmpty: Bool {
    switch self {
    case .parameters(.none): true
    case .bound(let bound): bound.values.isEmpty
    case .parameters, .noted: false
    }
  }

  /// The value of a marker.
  /// - Throws: `InvalidRequestException` if there is none or it is of another type.
  func value(
    at index: Int, name: String?, for receiver: Receiver
  ) throws(EngineError) -> [UInt8]? {
    switch self {
    case .parameters(let parameters):
      return try parameters.value(at: index, name: name, for: receiver)
    case .bound(let bound): return try bound.value(at: index, name: name, for: receiver)
    case .noted: return receiver.type.sample
    }
  }
}

/// Values that came with a request.
struct BoundValues: Equatable {
  enum Value: Equatable {
    case null
    /// What the marker would change stays as it is.
    case unset
    case bytes([UInt8])
  }

  var values: [Value] = []
  /// Of the values, where they are told apart by names; empty where the order does.
  var names: [String] = []

  /// - Returns: nil if there is none for the marker.
  func bound(at index: Int, name: String?, for receiver: Receiver) -> Value? {
    guard !names.isEmpty else { return index < values.count ? values[index] : nil }
    // A marker without a name is called as what it is for.
    return names.firstIndex(of: name ?? receiver.name).map { values[$0] }
  }

  fileprivate func value(
    at index: Int, name: String?, for receiver: Receiver
  ) throws(EngineError) -> [UInt8]? {
    switch bound(at: index, name: name, for: receiver) {
    case nil: throw .missingValue()
    case .null?: return nil
    case .unset?: throw .invalidRequest("Invalid unset value for column \(receiver.name)")
    case .bytes(let bytes)?:
      try receiver.type.validate(bytes)
      return receiver.type.ordered(bytes)
    }
  }
}

extension Parameters {
  fileprivate func value(
    at index: Int, name: String?, for receiver: Receiver
  ) throws(EngineError) -> [UInt8]? {
    let json: JSON?
    switch self {
    case .none: json = nil
    case .positional(let values): json = index < values.count ? values[index] : nil
    case .named(let members): json = members.first { $0.name == name }?.value
    }
    guard let json else { throw .missingValue() }
    return try receiver.type.value(of: json)
  }
}

extension Term {
  /// Whether it is a marker that a driver has left unset: then what it is for stays as it is.
  func isUnset(for receiver: Receiver, in context: EvaluationContext) -> Bool {
    guard case .marker(let index, let name) = kind, case .bound(let bound) = context.markers
    else { return false }
    return bound.bound(at: index, name: name, for: receiver) == .unset
  }
}

extension CQLType {
  /// A value with the elements of its sets and maps in order, each once: drivers send them in
  /// theirs.
  /// - Parameter bytes: a value of the type.
  func ordered(_ bytes: [UInt8]) -> [UInt8] {
    guard hasOrder else { return bytes }
    switch self {
    case .list(let element, _), .vector(let element, _):
      return value(ofElements: (elements(of: bytes) ?? []).map { element.ordered($0) })
    case .set(let element, _):
      let elements = (Composite.elements(of: bytes) ?? []).map { element.ordered($0) }
      return Composite.value(ofElements: element.sortedUnique(elements))
    case .map(let key, let value, _):
      let entries = (Composite.entries(of: bytes) ?? []).map {
        Composite.Entry(key: key.ordered($0.key), value: value.ordered($0.value))
      }
      return Composite.value(ofEntries: key.sortedByKey(entries))
    case .tuple, .user:
      let types = fieldTypes
      let fields = Composite.fields(of: bytes, count: types.count) ?? []
      return Composite.value(
        ofFields: zip(types, fields).map { type, field in field.map { type.ordered($0) } })
    default: return bytes
    }
  }

  /// Whether a set or a map is in it.
  private var hasOrder: Bool {
    switch self {
    case .set, .map: true
    case .list(let element, _), .vector(let element, _): element.hasOrder
    case .tuple, .user: fieldTypes.contains(where: \.hasOrder)
    default: false
    }
  }
}
