import EngineAPI

/// The last flush or compaction of a tree: `\view flush` and `\view compaction`.
public struct MergeSnapshot: Snapshot {
  /// Whether the merge is a flush or a compaction.
  public enum Kind: String, Sendable {
    case flush, compaction
  }

  /// One version of a sampled key.
  struct Version: Equatable, Sendable {
    var value: String
    var source: String
    var fate: MergeRecord.Fate
  }

  struct Key: Equatable, Sendable {
    var text: String
    var versionCount: Int
    var writtenCount: Int
    var versions: [Version]
  }

  var kind: Kind
  var subject: String
  var place: ViewPlace?
  /// The merge's counters; nil if no such merge has run since the tree was opened.
  var progress: MergeJob.Progress?
  var memtable: LSMTreeSnapshot.MemtableState?
  var reason: String?
  var inputs: [TableSummary] = []
  var outputs: [TableSummary] = []
  var keys: [Key] = []
  var boundLabels: [[UInt8]: String] = [:]
}

extension LSMTree {
  /// The last finished flush or compaction.
  /// - Parameters:
  ///   - boundText: a short text for the bound of a key range.
  ///   - valueText: the text of a value, given its key and its stored form.
  public func mergeSnapshot(
    _ kind: MergeSnapshot.Kind, subject: String, place: ViewPlace?, keyText: KeyText,
    boundText: KeyText, valueText: ([UInt8], [UInt8]) -> String
  ) -> MergeSnapshot {
    var snapshot = MergeSnapshot(kind: kind, subject: subject, place: place)
    guard let record = kind == .flush ? lastFlush : lastCompaction else { return snapshot }
    (snapshot.progress, snapshot.memtable) = (record.progress, record.memtable)
    (snapshot.inputs, snapshot.outputs) = (record.plan?.inputs ?? [], record.outputs)
    snapshot.reason = record.plan?.reason.words
    snapshot.keys = record.samples.map { sample in
      let versions = sample.versions.map { version in
        let source =
          if case .table(let number, _) = version.source { "#\(number)" } else { "memtable" }
        return MergeSnapshot.Version(
          value: version.value.map { valueText(sample.key, $0) } ?? "(large)", source: source,
          fate: version.fate)
      }
      return MergeSnapshot.Key(
        text: keyText(sample.key), versionCount: sample.versionCount,
        writtenCount: sample.writtenCount, versions: versions)
    }
    let tables = (snapshot.inputs + snapshot.outputs).map(\.properties)
    for bound in tables.flatMap({ [$0.smallest, $0.largest] }) + snapshot.memtableBounds {
      snapshot.boundLabels[bound] = boundText(bound)
    }
    return snapshot
  }
}
