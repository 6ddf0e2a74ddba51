/// A generic catalog object made of named string attributes, such as a role, a policy or an ACL.
///
/// The entry is the storage format in the catalog and the WAL. Typed wrappers (``Role``,
/// ``Policy``, ``AccessRules``) interpret it. Older releases ignore attributes that they do not
/// recognize.
struct CatalogEntry {
  enum Kind: String, CaseIterable {
    case role, policy, access, database, cast, collation, settings, parameter
    case publication
    case publishedTable = "publication of table"
    case publishedSchema = "publication of schema"
    case statistics = "statistics object"
    case defaultPrivileges = "default privileges"
    case largeObject = "large object"
    case searchConfiguration = "text search configuration"
    case searchDictionary = "text search dictionary"
  }

  var id: ObjectID
  var kind: Kind
  /// The containing schema, or the object that the entry belongs to and is dropped with; else 0.
  var container: ObjectID = 0
  var name: String
  var comment: String?
  private(set) var attributes: [String: [String]] = [:]

  /// The first value of an attribute; nil if it is not set.
  subscript(fact: String) -> String? {
    get { attributes[fact]?.first }
    set { attributes[fact] = newValue.map { [$0] } }
  }

  /// All values of an attribute.
  subscript(all fact: String) -> [String] {
    get { attributes[fact] ?? [] }
    set { attributes[fact] = newValue.isEmpty ? nil : newValue }
  }

  subscript(flag fact: String) -> Bool {
    get { attributes[fact] != nil }
    set { attributes[fact] = newValue ? [""] : nil }
  }

  /// The objects that the entry depends on, besides ``container``.
  var requiredObjects: Set<ObjectID> {
    get { Set(self[all: "needs"].compactMap { ObjectID($0) }) }
    set { self[all: "needs"] = newValue.sorted().map { String($0) } }
  }

  /// The columns that the entry depends on.
  var requiredColumns: Set<ColumnAddress> {
    get {
      Set(
        self[all: "needed columns"].compactMap { text in
          let parts = text.split(separator: " ")
          guard parts.count == 2, let relation = ObjectID(parts[0]), let attribute = Int(parts[1])
          else { return nil }
          return ColumnAddress(relation: relation, attribute: attribute)
        })
    }
    set {
      self[all: "needed columns"] = newValue.map { "\($0.relation) \($0.attribute)" }.sorted()
    }
  }

  /// Whether ``container`` is a schema, as opposed to an object that owns the entry.
  var isInSchema: Bool {
    [.searchConfiguration, .searchDictionary, .collation, .statistics].contains(kind)
  }
}
