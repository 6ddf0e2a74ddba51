/// The value of a catalog column that has the type `pg_node_tree` in PostgreSQL, such as
/// `pg_attrdef.adbin`. It only identifies a stored expression, which `pg_get_expr` prints on
/// demand, so scanning a catalog table deparses nothing.
///
///     {DEFAULT 16385 2}
struct StoredExpression {
  enum Kind: String {
    /// A column default: `object` is the relation and `part` is the column index.
    case columnDefault = "DEFAULT"
    /// A CHECK constraint: `object` is the relation and `part` is the constraint's ID.
    case check = "CHECK"
    case domainDefault = "DOMAINDEFAULT"
    /// A domain constraint: `object` is the domain and `part` is the check's position.
    case domainCheck = "DOMAINCHECK"
    case indexKeys = "INDEXKEYS"
    case indexPredicate = "INDEXPREDICATE"
    case partitionKeys = "PARTITIONKEYS"
    case policyFilter = "POLICYFILTER"
    case policyCheck = "POLICYCHECK"
    /// A trigger's WHEN condition: `object` is the relation and `part` is the trigger's ID.
    case triggerCondition = "TRIGGERCONDITION"
    case parameterDefaults = "PARAMETERDEFAULTS"
  }

  var kind: Kind
  var object: ObjectID
  var part = 0

  var value: SQLValue { .text("{\(kind.rawValue) \(object) \(part)}") }
}

extension StoredExpression {
  init?(_ text: String) {
    let words = text.dropFirst().dropLast().split(separator: " ")
    guard text.hasPrefix("{"), words.count == 3, let kind = Kind(rawValue: String(words[0])),
      let object = ObjectID(words[1]), let part = Int(words[2])
    else { return nil }
    self.init(kind: kind, object: object, part: part)
  }

  /// The value for a catalog row; NULL if the object has no such expression.
  static func value(_ kind: Kind, of object: ObjectID, _ part: Int = 0, if exists: Bool = true)
    -> SQLValue
  {
    exists ? StoredExpression(kind: kind, object: object, part: part).value : .null
  }
}
