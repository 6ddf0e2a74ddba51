import EngineAPI

/// The suffix of a stored key that identifies a cell within a collection or user type.
///
/// | type | path | the cell's value |
/// | --- | --- | --- |
/// | set | the element, in its ordered form | none |
/// | map | the key, in its ordered form | the value |
/// | list | 8-byte time and 4-byte index: see ``ListStamp`` | the element |
/// | user type | the field's index, 2 bytes | the field |
enum CellPath {
  static func element(_ value: [UInt8], of type: CQLType) -> [UInt8] {
    var path: [UInt8] = []
    type.appendOrdered(value, isDescending: false, to: &path)
    return path
  }

  /// The type of a set's elements or a map's keys; nil for any other type.
  static func keyType(of type: CQLType) -> CQLType? {
    switch type {
    case .set(let element, false): element
    case .map(let key, _, false): key
    default: nil
    }
  }

  static func field(_ index: Int) -> [UInt8] {
    [UInt8(truncatingIfNeeded: index >> 8), UInt8(truncatingIfNeeded: index)]
  }

  /// Decodes a path. This is the inverse of ``element(_:of:)``.
  static func value(of path: [UInt8], _ type: CQLType) -> [UInt8] {
    var offset = 0
    return type.readOrdered(path[...], isDescending: false, at: &offset) ?? []
  }

  static func fieldIndex(of path: [UInt8]) -> Int {
    path.count == 2 ? Int(path[0]) << 8 | Int(path[1]) : 0
  }

  /// Assembles a serialized value from its cells. `elements` must not be empty.
  static func value(of elements: [ColumnContents.Element], _ type: CQLType) -> [UInt8] {
    switch type {
    case .list: return Composite.value(ofElements: elements.map(\.cell.value))
    case .set(let element, _):
      return Composite.value(ofElements: elements.map { $0.key(of: element) })
    case .map(let key, _, _):
      return Composite.value(
        ofEntries: elements.map { .init(key: $0.key(of: key), value: $0.cell.value) })
    case .user(let user):
      var fields = [[UInt8]?](repeating: nil, count: user.fields.count)
      for element in elements {
        let index = fieldIndex(of: element.path)
        if index < fields.count { fields[index] = element.cell.value }
      }
      return Composite.value(ofFields: fields)
    default: return []
    }
  }

  /// Splits a serialized value into cells, each with its path and, for a set or map, the key that
  /// the path encodes.
  /// - Parameter stamp: generates the paths of list elements.
  static func parts(
    of value: [UInt8], _ type: CQLType, stamp: ListStamp
  ) -> [(path: [UInt8], key: [UInt8]?, value: [UInt8])] {
    switch type {
    case .list:
      let elements = Composite.elements(of: value) ?? []
      return elements.enumerated().map { (stamp.path(at: $0.offset), nil, $0.element) }
    case .set(let element, _):
      return (Composite.elements(of: value) ?? []).map { (self.element($0, of: element), $0, []) }
    case .map(let key, _, _):
      let entries = Composite.entries(of: value) ?? []
      return entries.map { (element($0.key, of: key), $0.key, $0.value) }
    case .user(let user):
      let fields = Composite.fields(of: value, count: user.fields.count) ?? []
      return fields.enumerated().compactMap { field in
        field.element.map { (self.field(field.offset), nil, $0) }
      }
    default: return []
    }
  }
}

/// The timestamp that orders new list elements. Later appends sort toward the end of the list, and
/// later prepends toward the front.
///
/// **Source:** Cassandra's `Lists`, which uses a timeuuid. **Differs:** there is no node ID,
/// because a single engine generates all stamps.
struct ListStamp: Equatable, Sendable {
  /// The time in microseconds. It increases with every statement that modifies a list.
  var microseconds: Int64
  /// Whether the elements are prepended, in which case the time is negated.
  var isPrepending = false

  /// The cell path of the element at `index` among those added together.
  func path(at index: Int) -> [UInt8] {
    var path: [UInt8] = []
    OrderedEncoding.append(isPrepending ? -microseconds : microseconds, to: &path)
    withUnsafeBytes(of: UInt32(clamping: index).bigEndian) { path.append(contentsOf: $0) }
    return path
  }
}
