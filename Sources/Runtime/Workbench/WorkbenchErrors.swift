import EngineAPI
import EngineHost

/// The errors that the workbench reports.
extension EngineError {
  static let advanceUnderLoad = usage("under a load, time advances by at most an hour at once")

  package static func usage(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }

  package static func noFamilies() -> EngineError {
    EngineError("usage", .usage, "no family is installed")
  }

  package static func noCluster(_ family: String) -> EngineError {
    EngineError(
      "cluster", .usage, "\(family) runs on one node",
      hint: "`\\topology \(family) cluster` starts a cluster.")
  }

  /// The error for a session that must finish its work before its data can move.
  static func unmovableSession(_ hosted: HostedSession) -> EngineError {
    let what = hosted.isWaiting ? "is waiting" : "has an open transaction"
    let (family, name) = (hosted.host.family.name, hosted.name)
    return EngineError(
      "unsettled", .conflict, "\(hosted.label) \(what)",
      hint: "Finish it first, or cancel it with `\\close \(name)` in \(family).")
  }

  static func onlyInMemory(_ family: String) -> EngineError {
    EngineError(
      "unsaved", .conflict, "\(family) has changes that exist only in memory",
      hint: "Save them with `\\save DIR`, or discard them with `\\reset \(family)`.")
  }

  static func noHistory(_ reason: String, verb: String = "go back", hint: String? = nil)
    -> EngineError
  {
    EngineError("history", .limit, "can't \(verb): \(reason)", hint: hint)
  }

  /// The error for a family's disk that failed to open.
  static func cannotOpen(_ error: DiskError) -> EngineError {
    EngineError("open", error.code == .damaged ? .corruption : .device, error.description)
  }
}

extension [Family] {
  /// Looks up a family by its name or an alias, in any case.
  /// - Throws: a `reference` error that suggests the nearest name.
  package func requireIndex(named name: String) throws(EngineError) -> Int {
    if let index = index(named: name) { return index }
    let known = map(\.name)
    throw EngineError(
      "reference", .reference, "there is no family '\(name)'",
      hint: NearestName.hint(name, among: known + flatMap(\.names.aliases))
        ?? "Available: \(known.joined(separator: ", "))")
  }
}
