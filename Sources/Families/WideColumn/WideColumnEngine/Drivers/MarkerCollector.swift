/// Collects the name and type of each bind marker while a statement is planned without values.
final class MarkerCollector {
  struct MarkerInfo {
    /// The marker's name, or the name of its receiver if it is anonymous.
    var name: String
    var type: CQLType
    var table: TableSchema
  }

  private(set) var markersByIndex: [Int: MarkerInfo] = [:]
  /// The table of the modification that is being planned.
  var table: TableSchema

  init(_ table: TableSchema) { self.table = table }

  func record(_ index: Int, _ name: String?, _ receiver: Receiver) {
    markersByIndex[index] = MarkerInfo(
      name: name ?? receiver.name, type: receiver.type, table: table)
  }
}

extension CQLType {
  /// A sample value of the type, used to plan a statement before its bind values are known.
  var sample: [UInt8] {
    switch self {
    case .ascii, .text, .blob: [UInt8(ascii: "1")]
    case .empty: []
    case .date: [0x80, 0, 0, 0]
    case .decimal: [0, 0, 0, 0, 1]
    case .duration: DurationValue(months: 0, days: 0, nanoseconds: 1).bytes
    case .inet: [127, 0, 0, 1]
    case .timeuuid: UUIDValue.timeUUID(ticks: 1, lower: 1 << 63)
    case .varint: [1]
    case .list(let element, _), .set(let element, _):
      Composite.value(ofElements: [element.sample])
    case .map(let key, let value, _):
      Composite.value(ofEntries: [.init(key: key.sample, value: value.sample)])
    // Planning never reads the elements, and the dimension may be huge.
    case .vector(let element, _): value(ofElements: [element.sample])
    case .tuple, .user: Composite.value(ofFields: fieldTypes.map(\.sample))
    default: [UInt8](repeating: 0, count: max(0, (fixedSizeBytes ?? 1) - 1)) + [1]
    }
  }
}

extension Statement {
  /// The bind marker index for each partition key column, for token-aware routing; empty if any
  /// column has no marker.
  func keyMarkers(of table: TableSchema) -> [Int] {
    var markers: [String: Int] = [:]
    func note(_ name: Identifier, _ term: Term) {
      if case .marker(let index, _) = term.kind { markers[name.text] = index }
    }
    func note(_ relations: [Relation]) {
      for relation in relations where relation.comparison == .equal {
        if case .column(let name) = relation.left, case .term(let term) = relation.value {
          note(name, term)
        }
      }
    }
    switch self {
    case .select(let select): note(select.relations)
    case .update(let update): note(update.relations)
    case .delete(let delete): note(delete.relations)
    case .insert(let insert):
      guard case .values(let columns, let terms) = insert.source else { return [] }
      for (name, term) in zip(columns, terms) { note(name, term) }
    default: return []
    }
    let found = table.partitionColumns.compactMap { markers[$0.name] }
    return found.count == table.partitionCount ? found : []
  }
}
