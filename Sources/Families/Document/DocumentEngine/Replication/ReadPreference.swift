import EngineAPI

/// Which members of a replica set may serve a read.
package enum ReadPreference: String, CaseIterable {
  case primary, primaryPreferred, secondary, secondaryPreferred, nearest

  /// Reads `$readPreference`. Its other options guide the driver's choice of a server, so the
  /// chosen server only checks them.
  package init(reading value: BSONValue) throws(EngineError) {
    self = try Options.read(value: value, of: "$readPreference") { (options) throws(EngineError) in
      let name = try options.choice("mode", among: Self.allCases.map(\.rawValue))
      let mode = name.flatMap(Self.init) ?? options.missing("mode", 4, placeholder: .primary)
      if options.isFullyRead { return mode }
      if try options.documents("tags")?.allSatisfy(\.isEmpty) == false, mode == .primary {
        throw .server(.badValue, "Only empty tags are allowed with primary read preference")
      }
      if let seconds = try options.integer("maxStalenessSeconds"), (1..<90).contains(seconds) {
        throw .server(160, "maxStalenessSeconds value can not be less than 90")
      }
      try options.ignoreHint("hedge", .document)
      // MongoDB accepts any other field here.
      _ = options.remainder()
      return mode
    }
  }
}
