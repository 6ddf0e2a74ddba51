import EngineAPI

/// The query details that the compiler records for the fetch phase.
struct QueryTraces {
  /// The terms to highlight, by field.
  var terms: [String: [HighlightTerm]] = [:]
  /// Queries with a `_name`, and the nested path that each one searches.
  var named: [(name: String, plan: Plan, scope: String?)] = []
  var innerHits: [InnerHits] = []
  /// For each `percolate` query: its name in `fields`, and the slots that a stored query matches.
  var slots: [(name: String, find: (SegmentReader, UInt32) throws(SearchError) -> [Int])] = []
}

/// A part of a query that the highlighter looks for in a text.
struct HighlightTerm {
  enum Target {
    case term([UInt8])
    case pattern(TermPattern)
    /// A span query, whose terms are highlighted only where the whole span matches.
    case span(SpanQuery)
  }

  var target: Target
  var boost: Float
}

/// The `inner_hits` of a `nested`, `has_child` or `has_parent` query.
struct InnerHits {
  enum Relation {
    /// The objects at a path inside the hit.
    case nested(path: String)
    /// The documents that have the hit's value in a join key field.
    case joined(keyField: String)
  }

  var name: String
  var relation: Relation
  var plan: Plan
  var request: InnerHitsRequest
  /// The traces of the inner query.
  var traces: QueryTraces
}
