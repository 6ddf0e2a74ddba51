import SQLSyntax

/// Distinguishes a row of NULLs from a null-extended row, for FROM items without row versions.
extension FromBinder {
  /// Adds a constant column to the nullable side of an outer join, if the statement may use one of
  /// its tables as a whole row.
  func markingPresence(_ item: FromItem) -> FromItem {
    let tables = item.source.tables
    let marked = tables.indices.filter {
      tables[$0].version == nil && !tables[$0].isNullable && !tables[$0].isScalarFunction
        && !tables[$0].isJoin && level.statement?.mayUseWholeRow(of: tables[$0].alias) == true
    }
    guard !marked.isEmpty else { return item }
    let (marker, columns) = (newColumn(), item.source.allColumns)
    let kept = item.plan.outputs.map { id in
      LogicalPlan.Computed(
        id: id, expression: .column(id, columns.first { $0.id == id }?.type ?? .unknown))
    }
    var result = item
    result.plan = .project(
      item.plan, kept + [.init(id: marker, expression: .constant(.bool(true), .bool))])
    for index in marked {
      result.source.tables[index].systemColumns.append(
        SourceColumn(name: SourceTable.markerName, expression: .column(marker, .bool)))
    }
    return result
  }
}

extension SourceTable {
  fileprivate static let markerName = "*"

  /// A value that is NULL only in a null-extended row.
  var presence: BoundExpression? {
    version.map { .column($0, .int8) }
      ?? systemColumns.first { $0.name == Self.markerName }?.expression
  }
}

extension Statement {
  fileprivate func mayUseWholeRow(of alias: String) -> Bool {
    var isFound = false
    var mapping = SyntaxMapping()
    mapping.select = { core in
      var result = core
      result.items.removeAll { if case .star = $0.expression.kind { true } else { false } }
      return result
    }
    mapping.expression = { node in
      switch node.kind {
      case .column(let name) where name.table == nil && name.column.text == alias: isFound = true
      case .star(let name?) where name.name.text == alias: isFound = true
      default: break
      }
      return isFound ? node : nil
    }
    _ = mapping.map(self)
    return isFound
  }
}
