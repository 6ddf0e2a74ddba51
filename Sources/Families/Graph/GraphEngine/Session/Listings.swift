import EngineAPI

/// What SHOW and `:schema` list.
enum Listings {
  /// Names of columns, and the values of each row.
  struct Table {
    var names: [String]
    var values: [[GraphValue]]

    /// As people read it.
    var rows: RowList {
      Listings.rows(names, values.map { $0.map { $0.isNull ? nil : ValueText.text(of: $0) } })
    }
  }

  static func rows(_ names: [String], _ rows: [[String?]]) -> RowList {
    var batch = RowBatch(columnCount: names.count)
    for row in rows { for cell in row { batch.append(cell) } }
    return RowList(columns: names.map { Column($0, type: "", kind: .other) }, batch: batch)
  }

  private static func list(_ texts: [String]) -> GraphValue { .list(texts.map { .text($0) }) }

  static func table(_ listing: GraphStatement.Listing, _ database: GraphDatabase) -> Table {
    let store = database.store
    func entity(_ isRelationship: Bool) -> GraphValue {
      .text(isRelationship ? "RELATIONSHIP" : "NODE")
    }
    switch listing {
    case .indexes:
      return Table(
        names: [
          "name", "state", "type", "entityType", "labelsOrTypes", "properties", "owningConstraint",
        ],
        values: store.indexes.map(\.definition).sorted { $0.name < $1.name }.map {
          [
            .text($0.name), .text("ONLINE"), .text($0.kind.rawValue.uppercased()),
            entity($0.isForRelationships), list($0.labels), list($0.keys),
            $0.constraint.map { .text($0) } ?? .null,
          ]
        })
    case .constraints:
      return Table(
        names: ["name", "type", "entityType", "labelsOrTypes", "properties"],
        values: store.constraints.sorted { $0.name < $1.name }.map {
          [
            .text($0.name), .text($0.kind.name), entity($0.isForRelationships), list([$0.label]),
            list($0.keys),
          ]
        })
    case .procedures:
      let routing = database.replication == nil ? [] : GraphProcedure.routingProcedures
      return Table(
        names: ["name", "description"],
        values: (Array(GraphProcedure.all.values) + routing).sorted { $0.name < $1.name }
          .map { [.text($0.name), .text($0.summary)] })
    case .functions:
      let names = GraphFunction.all.values.map(\.name) + Aggregation.names
      return Table(names: ["name"], values: names.sorted().map { [.text($0)] })
    case .databases:
      return Table(
        names: ["name", "currentStatus", "home"],
        values: [[.text("neo4j"), .text("online"), .boolean(true)]])
    case .transactions:
      let writer = database.writer.map { [GraphValue.text($0.name), .text("Running")] }
      return Table(names: ["session", "status"], values: writer.map { [$0] } ?? [])
    }
  }

  /// Indexes and constraints, as `:schema` of the browser lists them.
  static func schema(_ database: GraphDatabase) -> RowList {
    let store = database.store
    let indexes = store.indexes.map(\.definition).filter { $0.constraint == nil }.map {
      [
        "INDEX", $0.name,
        ":\($0.labels.joined(separator: "|"))(\($0.keys.joined(separator: ", ")))",
      ]
    }
    let constraints = store.constraints.map {
      [$0.kind.name, $0.name, ":\($0.label)(\($0.keys.joined(separator: ", ")))"]
    }
    return rows(["kind", "name", "on"], (indexes + constraints).sorted { $0[1] < $1[1] })
  }
}
