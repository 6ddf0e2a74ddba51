import EngineAPI

/// The source of the values for a statement's bind markers.
enum MarkerSource {
  /// Parameters supplied as JSON.
  case parameters(Parameters)
  /// Values from a driver, in the native protocol's binary format.
  case bound(BoundValues)
  /// No values yet: the statement is being prepared, and each marker's receiver is recorded.
  case preparing(MarkerCollector)

  static var none: MarkerSource { .parameters(.none) }

  /// Whether no values were supplied.
  var isEmpty: Bool {
    switch self {
    case .parameters(.none): true
    case .bound(let bound): bound.values.isEmpty
    case .parameters, .preparing: false
    }
  }

  /// The value of a bind marker.
  /// - Throws: `InvalidRequestException` if the value is missing or has the wrong type.
  func value(
    at index: Int, name: String?, for receiver: Receiver
  ) throws(EngineError) -> [UInt8]? {
    switch self {
    case .parameters(let parameters):
      return try parameters.value(at: index, name: name, for: receiver)
    case .bound(let bound): return try bound.value(at: index, name: name, for: receiver)
    case .preparing: return receiver.type.sample
    }
  }
}

/// The bind values of a driver's request.
struct BoundValues: Equatable {
  enum Value: Equatable {
    case null
    /// The protocol's "unset" value, which leaves the marker's target unchanged.
    case unset
    case bytes([UInt8])
  }

  var values: [Value] = []
  /// The names of the values if they are bound by name; empty if they are bound by position.
  var names: [String] = []

  /// - Returns: nil if no value is bound to the marker.
  func bound(at index: Int, name: String?, for receiver: Receiver) -> Value? {
    guard !names.isEmpty else { return index < values.count ? values[index] : nil }
    // An anonymous marker takes the name of its receiver.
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
  /// Whether the term is a bind marker that the driver left unset, so that its target stays
  /// unchanged.
  func isUnset(for receiver: Receiver, in context: EvaluationContext) -> Bool {
    guard case .marker(let index, let name) = kind, case .bound(let bound) = context.markers
    else { return false }
    return bound.bound(at: index, name: name, for: receiver) == .unset
  }
}

extension CQLType {
  /// Sorts and deduplicates the sets and maps in a value, since drivers may send them in any order.
  /// - Parameter bytes: a serialized value of this type.
  func ordered(_ bytes: [UInt8]) -> [UInt8] {
    guard containsSetOrMap else { return bytes }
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

  /// Whether the type is or contains a set or a map.
  private var containsSetOrMap: Bool {
    switch self {
    case .set, .map: true
    case .list(let element, _), .vector(let element, _): element.containsSetOrMap
    case .tuple, .user: fieldTypes.contains(where: \.containsSetOrMap)
    default: false
    }
  }
}
