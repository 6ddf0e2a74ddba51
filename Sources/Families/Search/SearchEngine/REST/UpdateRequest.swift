import EngineAPI

/// The body of `_update`.
struct UpdateRequest {
  var document: JSON?
  var upsert: JSON?
  var script: JSON?
  var isDocumentUpsert = false
  var isScriptedUpsert = false
  var detectsNoop = true
  /// A bulk request runs pipelines before it reads any document, so they see only upserts.
  var isInBulk = false
  /// The filter for the updated source in the response; nil to omit the source.
  var source: JSON?

  /// - Parameters:
  ///   - options: receives the body's `if_seq_no` and `if_primary_term`.
  ///   - source: the `_source` of the URL or the action line.
  ///   - isDocumentUpsert: the URL's `doc_as_upsert`.
  init(
    _ body: JSON, _ options: inout WriteOptions, source: JSON? = nil, isDocumentUpsert: Bool = false
  ) throws(SearchError) {
    try Options.read(body, of: .object("UpdateRequest")) { (body) throws(SearchError) in
      document = try body.object("doc")
      upsert = try body.object("upsert")
      script = body.json("script")
      self.isDocumentUpsert = try body.flag("doc_as_upsert") ?? isDocumentUpsert
      isScriptedUpsert = try body.flag("scripted_upsert") ?? false
      detectsNoop = try body.flag("detect_noop") ?? true
      self.source = body.json("_source") ?? source
      if let number = try body.long("if_seq_no") { options.sequenceNumber = Int64(number) }
      if let term = try body.long("if_primary_term") { options.primaryTerm = Int64(term) }
    }
    if document == nil, script == nil { throw .validation("script or doc is missing") }
    if document != nil, script != nil { throw .validation("can't provide both script and doc") }
    if document == nil, self.isDocumentUpsert {
      throw .validation("doc must be specified if doc_as_upsert is enabled")
    }
    if options.sequenceNumber != nil, upsert != nil || self.isDocumentUpsert {
      throw .validation("compare and write operations can not be used with upsert")
    }
    if options.version != nil || options.versionType != .internal {
      throw .validation(
        "internal versioning can not be used for optimistic concurrency control. Please use "
          + "`if_seq_no` and `if_primary_term` instead")
    }
  }

  /// Checks `retry_on_conflict`. Updates run one at a time here, so they never need a retry.
  static func acceptRetries(_ options: Options, _ write: WriteOptions) throws(SearchError) {
    guard try options.int("retry_on_conflict") ?? 0 > 0, write.sequenceNumber != nil else { return }
    throw .validation("compare and write operations can not be retried")
  }
}
