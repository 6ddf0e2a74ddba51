import EngineAPI

extension CommandTable {
  /// The command name closest to a misspelled one; nil if none is close.
  func nearest(to name: String) -> String? {
    // Users tend to run whatever a hint suggests.
    let harmless = commands.filter { $0.facts.contains(.addsData) || $0.facts.isEmpty }
    return NearestName.find(name.lowercased(), among: harmless.map(\.name))
  }
}
