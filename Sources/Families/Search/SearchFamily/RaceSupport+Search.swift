import Experiments
import Topologies

extension RaceSupport {
  static let search: RaceSupport = {
    var support = RaceSupport()
    // A request for one document is atomic. `_update` reads first, and can get a version conflict.
    support.isAtomic = { text, _ in
      let path = text.split(whereSeparator: \.isWhitespace).dropFirst().first ?? ""
      return path.split { $0 == "/" || $0 == "?" }
        .contains { ["_doc", "_create", "_source"].contains($0) }
    }
    // A search misses the writes since the last refresh, so it cannot read the final data.
    support.listing = { _, _ in [] }
    // A script asks for `noop` if its own condition fails.
    support.isRedundantWrite = { text, value in
      value.scalars.contains("noop") && !words(of: text).contains("script")
    }
    return support
  }()
}
