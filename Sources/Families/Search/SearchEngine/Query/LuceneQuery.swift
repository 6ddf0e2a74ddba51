import EngineAPI

/// A plan in the notation of Lucene's `Query.toString()`, for `_validate/query` and the profile.
///
///     {"match": {"title": "Green TEA"}} ─► title:green title:tea
///
/// It is derived from a plan, so it has the terms that a search looks up. Scored plans have lost
/// some of their text, so a describing ``QueryCompiler`` attaches a ``Label`` to them.
///
/// **Differs:** Lucene's rewrite also flattens and simplifies Boolean queries.
struct LuceneQuery {
  /// Whether queries that expand to several terms show their pattern, or those terms.
  enum Form { case parsed, rewritten }

  struct Label {
    /// The name of Lucene's query class.
    var type: String
    var text: String
    var boost: Float = 1
  }

  private let plan: Plan
  private var label = Label(type: "", text: "")
  private var children: [LuceneQuery] = []

  /// Compiles a query, and the filter of the alias through which the index is searched.
  init(
    _ query: JSON, filter: JSON?, _ index: SearchIndex, _ readers: [SegmentReader],
    _ context: SearchContext, as form: Form
  ) throws(SearchError) {
    let compiler = QueryCompiler(index, readers, context)
    compiler.describedForm = form
    let plan = try compiler.compile(query)
    guard let filter else {
      self.init(plan)
      return
    }
    compiler.clauseCount = 0
    self.init(.bool(.init(must: [plan], filter: [try compiler.compile(stored: filter)])))
  }

  private init(_ plan: Plan) {
    self.plan = plan
    switch plan {
    case .labeled(_, let own): label = own
    case .all(let score): label = Label(type: "MatchAllDocsQuery", text: "*:*", boost: score)
    case .nothing: label = Self.noDocuments("")
    case .bool(let clauses): describe(clauses)
    case .best(let plans, let share):
      children = plans.map(LuceneQuery.init)
      let (boost, parts) = Self.withoutCommonBoost(children)
      let text = "(" + parts.map(\.clauseText).joined(separator: " | ") + ")"
      label = Label(
        type: "DisjunctionMaxQuery", text: text + (share == 0 ? "" : "~\(share)"), boost: boost)
    case .constant(let inner, let score):
      wrap(inner, "ConstantScoreQuery", boost: score) { "ConstantScore(\($0))" }
    case .boosting(let inner, let negative, let factor):
      let demoted = LuceneQuery(negative)
      wrap(inner, "FunctionScoreQuery") {
        "FunctionScoreQuery(\($0), scored by boost(queryboost(score(\(demoted.text)))^\(factor)))"
      }
      children.append(demoted)
    case .scored(let inner, _, _): wrap(inner, "FunctionScoreQuery") { "function score (\($0))" }
    case .nested(_, let inner, _, _):
      wrap(inner, "ToParentBlockJoinQuery") { "ToParentBlockJoinQuery (\($0))" }
    case .term, .phrase, .leaf, .filter, .precomputed, .sharded:
      // The compiler labels these where it makes them, or else the clause that contains them.
      label = Label(type: "Query", text: "?")
    }
  }

  static func noDocuments(_ reason: String) -> Label {
    Label(type: "MatchNoDocsQuery", text: "MatchNoDocsQuery(\"\(reason)\")")
  }

  var text: String { label.boost == 1 ? label.text : "(\(label.text))^\(label.boost)" }

  /// The text as part of another query.
  private var clauseText: String {
    label.type == "BooleanQuery" && label.boost == 1 ? "(\(text))" : text
  }

  private mutating func wrap(
    _ inner: Plan, _ type: String, boost: Float = 1, _ text: (String) -> String
  ) {
    children = [LuceneQuery(inner)]
    label = Label(type: type, text: text(children[0].text), boost: boost)
  }

  private mutating func describe(_ clauses: Plan.BooleanPlan) {
    let (boost, scoring) = Self.withoutCommonBoost(
      (clauses.must + clauses.should).map(LuceneQuery.init))
    var filters = clauses.filter.map(LuceneQuery.init)
    if scoring.isEmpty, filters.isEmpty { filters = [LuceneQuery(.all(score: 1))] }
    let groups = [
      ("+", Array(scoring.prefix(clauses.must.count))), ("-", clauses.not.map(LuceneQuery.init)),
      ("", Array(scoring.dropFirst(clauses.must.count))), ("#", filters),
    ]
    children = groups.flatMap(\.1)
    let text = groups.flatMap { mark, parts in parts.map { mark + $0.clauseText } }
      .joined(separator: " ")
    label = Label(
      type: "BooleanQuery", text: clauses.minimum > 0 ? "(\(text))~\(clauses.minimum)" : text,
      boost: boost)
  }

  /// A plan has its boosts at the leaves, while Lucene shows them on the enclosing query.
  private static func withoutCommonBoost(_ parts: [LuceneQuery]) -> (Float, [LuceneQuery]) {
    guard parts.count > 1, parts.allSatisfy({ $0.label.boost == parts[0].label.boost }) else {
      return (1, parts)
    }
    var plain = parts
    for index in plain.indices { plain[index].label.boost = 1 }
    return (parts[0].label.boost, plain)
  }

  /// An entry of a profile. Each clause is run on its own, to measure its time and its matches.
  func profile(over readers: [SegmentReader], _ context: SearchContext, scope: String? = nil)
    throws(SearchError) -> JSON
  {
    var json: JSON = [
      "type": .string(label.boost == 1 ? label.type : "BoostQuery"), "description": .string(text),
    ]
    do throws(SearchError) {
      let start = context.time.monotonicNanoseconds
      var count = 0
      for reader in readers {
        let matches = try PlanRunner(reader: reader, budget: context.budget, scope: scope).run(plan)
        count += matches.documents.count {
          reader.live[$0] && reader.segment.nested[$0]?.path == scope
        }
      }
      let time = JSON.int(context.time.monotonicNanoseconds &- start)
      json.set("time_in_nanos", time)
      json.set("breakdown", ["next_doc": time, "next_doc_count": .int(count)])
    } catch {
      // A script may fail in a clause that the search itself skipped. That clause has no times.
      if error.engineError != nil { throw error }
    }
    guard !children.isEmpty else { return json }
    let inner = if case .nested(let path, _, _, _) = plan { Optional(path) } else { scope }
    let entries = try children.map { (child) throws(SearchError) in
      try child.profile(over: readers, context, scope: inner)
    }
    json.set("children", .array(entries))
    return json
  }
}
