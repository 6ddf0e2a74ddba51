import Topologies

extension LoadSupport {
  static var search: LoadSupport {
    let readCounter = "GET /load_counters/_doc/:key"
    let counters = [index("load_counters"), #"PUT /load_counters/_create/:key {"n": 0}"#]
    var set = Workload.set(
      schema: [index("load_sets")], add: #"PUT /load_sets/_doc/:n {"set": :key, "n": :n}"#,
      read: [
        "POST /load_sets/_refresh",
        "GET /load_sets/_search?q=set::key&size=10000&allow_partial_search_results=false",
      ], format: .field("n"))
    set.listedCountMax = 10_000
    set.note = "Each read refreshes the index first. A plain search would miss the newest writes."
    var support = LoadSupport([
      .register: .register(
        schema: [index("load_items")], write: #"PUT /load_items/_doc/:key {"n": :n}"#,
        read: "GET /load_items/_doc/:key", format: .field("n")),
      .counter: .counter(
        schema: counters,
        increment: #"POST /load_counters/_update/:key {"script": "ctx._source.n += 1"}"#,
        read: readCounter, format: .field("n")),
      .readModifyWrite: .readModifyWrite(
        schema: counters, read: readCounter, write: #"PUT /load_counters/_doc/:key {"n": :next}"#,
        format: .field("n")), .set: set,
    ])
    support.finalReadSetup = ["POST /_refresh"]
    support.countField = "count"
    return support
  }

  private static func index(_ name: String) -> String {
    #"PUT /\#(name) {"mappings": {"properties": {"n": {"type": "long"}}}}"#
  }
}
