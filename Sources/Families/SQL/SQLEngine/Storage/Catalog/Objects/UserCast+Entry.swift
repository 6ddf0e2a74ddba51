import EngineAPI
import SQLSyntax

extension UserCast {
  init?(_ entry: CatalogEntry) {
    guard entry.kind == .cast, let source = entry["source"].flatMap({ UInt32($0) }),
      let target = entry["target"].flatMap({ UInt32($0) })
    else { return nil }
    id = entry.id
    self.source = TypeID(source)
    self.target = TypeID(target)
    context =
      switch entry["context"] {
      case "i": .implicit
      case "a": .assignment
      default: .explicit
      }
    if let function = entry["function"].flatMap({ UInt32($0) }) {
      method = .function(function)
    } else {
      method = entry[flag: "relabels"] ? .relabel : .throughText
    }
  }

  /// - Parameter home: the ID of the database that contains the cast.
  func entry(in home: UInt32) -> CatalogEntry {
    var entry = CatalogEntry(
      id: id, kind: .cast, container: home, name: Self.name(source, target))
    entry["source"] = String(source.rawValue)
    entry["target"] = String(target.rawValue)
    entry["context"] = contextCode
    var needs = Set([source, target].filter { $0 >= .firstUserDefined }.map(\.rawValue))
    if case .function(let id) = method {
      entry["function"] = String(id)
      needs.insert(id)
    }
    entry[flag: "relabels"] = method == .relabel
    entry.requiredObjects = needs
    return entry
  }
}
