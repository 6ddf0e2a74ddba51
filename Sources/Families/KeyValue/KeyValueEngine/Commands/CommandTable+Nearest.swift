import EngineAPI

extension CommandTable {
  /// The command name closest to a misspelled one; nil if none is close.
  func nearest(to name: String) -> String? {
    NearestName.find(name.lowercased(), among: NearestName.nonDestructive(commands.map(\.name)))
  }
}
