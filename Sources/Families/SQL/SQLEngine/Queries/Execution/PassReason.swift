/// Why a statement reads all rows of a table.
enum PassReason: Equatable {
  case query
  case index(ObjectID)
  case constraints
  case foreignKey
  case partitionBound
  case rewrite

  var purpose: String {
    switch self {
    case .query, .rewrite: ""
    case .index: "to build an index"
    case .constraints: "to validate a constraint"
    case .foreignKey: "to check a foreign key"
    case .partitionBound: "to check the partition's bounds"
    }
  }
}
