import Topologies

extension RaceSupport {
  static let search: RaceSupport = {
    var support = RaceSupport()
    support.bookkeepingFields = ["_seq_no", "took"]
    // A search misses the writes since the last refresh, so it cannot read the final data.
    support.listing = { _, _ in [] }
    return support
  }()
}
