/// Privileges as PostgreSQL's catalogs show them.
extension SQLSession {
  /// `ann=arwdDxt/ann`, `bob=r*/ann`, `=r/ann`: who has what, from whom, and `*` for what he may
  /// hand on.
  /// - Parameter column: nil for the object as a whole.
  /// - Returns: nil if nobody has said anything.
  func accessList(of object: CatalogObject, column: Int? = nil) -> [String]? {
    guard let rules = accessRules(of: object.id), rules.grants != nil || !rules.withheld.isEmpty
    else { return nil }
    typealias Line = (grantee: ObjectID, grantor: ObjectID, letters: [Character: Bool])
    var lines: [Line] = []
    if column == nil {
      let own = Self.possible(on: object).filter { !rules.withheld.contains($0) }
      lines.append(
        (rules.owner, rules.owner, Dictionary(uniqueKeysWithValues: own.map { ($0.letter, false) }))
      )
    }
    for grant in grants(on: object.id) where grant.column == column {
      let place = lines.firstIndex { $0.grantee == grant.grantee && $0.grantor == grant.grantor }
      if place == nil { lines.append((grant.grantee, grant.grantor, [:])) }
      lines[place ?? lines.count - 1].letters[grant.privilege.letter] = grant.isGrantable
    }
    func name(_ id: ObjectID) -> String { id == Role.publicID ? "" : role(id)?.name ?? "\(id)" }
    let texts = lines.filter { !$0.letters.isEmpty }.map { line in
      let letters = AccessRules.Privilege.printed.map(\.letter).compactMap { letter in
        line.letters[letter].map { "\(letter)\($0 ? "*" : "")" }
      }
      return "\(name(line.grantee))=\(letters.joined())/\(name(line.grantor))"
    }
    return column != nil && texts.isEmpty ? nil : texts
  }
}

extension CatalogReader {
  func accessList(_ object: ObjectID, column: Int? = nil) -> SQLValue {
    let texts = catalog.objects[object].flatMap { session.accessList(of: $0, column: column) }
    return texts.map { .array(SQLArray($0.map { .text($0) }, of: .text)) } ?? .null
  }
}
