import EngineAPI
import SQLSyntax

/// The columns and attributes that a DROP … CASCADE removes from tables and types that remain.
struct CascadedFields {
  private let session: SQLSession
  /// The positions of the dropped fields, by composite type.
  private var positions: [ObjectID: [Int]] = [:]

  /// Call before the targets are removed.
  /// - Parameter named: the parts in the statement. ALTER TABLE converts its own table's values.
  init(_ targets: [CatalogPart], named: [CatalogPart], _ session: SQLSession) {
    self.session = session
    let (dropped, altered) = (Set(targets), Set(named.map(\.object)))
    for target in targets
    where !altered.contains(target.object) && !dropped.contains(.object(target.object)) {
      if case .field(let id, let index) = target { positions[id, default: []].append(index) }
      guard case .column(let id, let attribute) = target, let table = session.catalog.relation(id)
      else { continue }
      guard let type = session.catalog.rowType(of: id),
        let position = table.liveColumns.firstIndex(where: { $0.index == attribute })
      else { continue }
      positions[type.id, default: []].append(position)
    }
  }

  /// Call after the targets are removed.
  func convertStoredValues() throws(EngineError) {
    for (id, indexes) in positions.sorted(by: { $0.key < $1.key }) {
      guard case .type(let type)? = session.catalog.objects[id] else { continue }
      try CompositeChange(session: session, type: type, droppedIndexes: indexes.sorted()).apply(
        isCascade: true)
    }
  }
}
