/// An object of the catalog that is made of names and texts: a role, a policy, who may do what.
///
/// What it holds is read through a type of its own (``Role``, ``Policy``, ``AccessRules``): the
/// entry is how they lie in the catalog and in the log. A fact that a later version adds is passed
/// over by an earlier one.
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
  /// The schema that it is in, or the object that it is of and goes with; 0 for neither.
  var home: ObjectID
  var name: String
  var comment: String?
  private(set) var facts: [String: [String]] = [:]

  init(id: ObjectID, kind: Kind, home: ObjectID = 0, name: String) {
    self.id = id
    self.kind = kind
    self.home = home
    self.name = name
  }

  /// The one text of a fact; nil if there is none.
  subscript(fact: String) -> String? {
    get { facts[fact]?.first }
    set { facts[fact] = newValue.map { [$0] } }
  }

  /// All texts of a fact.
  subscript(all fact: String) -> [String] {
    get { facts[fact] ?? [] }
    set { facts[fact] = newValue.isEmpty ? nil : newValue }
  }

  subscript(flag fact: String) -> Bool {
    get { facts[fact] != nil }
    set { facts[fact] = newValue ? [""] : nil }
  }

  /// Objects that it can't be without, besides ``home``.
  var needs: Set<ObjectID> {
    get { Set(self[all: "needs"].compactMap { ObjectID($0) }) }
    set { self[all: "needs"] = newValue.sorted().map { String($0) } }
  }

  /// Columns that it can't be without.
  var neededColumns: Set<ColumnAddress> {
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

  /// Whether it stands in a schema, rather than being a part of what ``home`` is.
  var isInSchema: Bool {
    [.searchConfiguration, .searchDictionary, .collation, .statistics].contains(kind)
  }
}
