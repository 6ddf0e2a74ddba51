import EngineAPI

/// The last flush or compaction of a tree: `\view flush` and `\view compaction`.
public struct MergeViewModel: ViewModel {
  /// Whether the merge is a flush or a compaction.
  public enum Kind: String, Sendable {
    case flush, compaction
  }

  /// One version of a sampled key.
  struct Version: Equatable, Sendable {
    var value: String
    var source: String
    var disposition: MergeRecord.Disposition
  }

  struct Key: Equatable, Sendable {
    var text: String
    var versionCount: Int
    var writtenCount: Int
    var versions: [Version]
  }

  /// A tombstone that covers several keys.
  struct Deletion: Equatable, Sendable {
    var key: String
    /// The owner's term for it, such as `partition tombstone`.
    var kind: String
    var isKept: Bool
  }

  var kind: Kind
  var subject: String
  var target: ViewTarget?
  /// The merge's counters; nil if no such merge has run since the tree was opened.
  var progress: MergeJob.Progress?
  var memtable: LSMTreeViewModel.MemtableState?
  var reason: String?
  var inputs: [TableSummary] = []
  var outputs: [TableSummary] = []
  var keys: [Key] = []
  var deletions: [Deletion] = []
  var boundLabels: [[UInt8]: String] = [:]
}

extension LSMTree {
  /// The last finished flush or compaction.
  /// - Parameters:
  ///   - boundText: a short text for the bound of a key range.
  ///   - valueText: the text of a value, given its key and its stored form.
  ///   - deleteText: the keys that a range delete covers, and the owner's term for it.
  public func mergeViewModel(
    _ kind: MergeViewModel.Kind, subject: String, target: ViewTarget?, keyText: KeyText,
    boundText: KeyText, valueText: ([UInt8], [UInt8]) -> String,
    deleteText: (RangeDelete) -> (key: String, kind: String)
  ) -> MergeViewModel {
    var viewModel = MergeViewModel(kind: kind, subject: subject, target: target)
    guard let record = kind == .flush ? lastFlush : lastCompaction else { return viewModel }
    (viewModel.progress, viewModel.memtable) = (record.progress, record.memtable)
    (viewModel.inputs, viewModel.outputs) = (record.plan?.inputs ?? [], record.outputs)
    viewModel.reason = record.plan?.reason.summary
    viewModel.keys = record.samples.map { sample in
      let versions = sample.versions.map { version in
        let source =
          if case .table(let number, _) = version.source { "#\(number)" } else { "memtable" }
        return MergeViewModel.Version(
          value: version.value.map { valueText(sample.key, $0) } ?? "(large)", source: source,
          disposition: version.disposition)
      }
      return MergeViewModel.Key(
        text: keyText(sample.key), versionCount: sample.versionCount,
        writtenCount: sample.writtenCount, versions: versions)
    }
    viewModel.deletions = record.ranges.map { range in
      let (key, kind) = deleteText(range.delete)
      return MergeViewModel.Deletion(key: key, kind: kind, isKept: range.isKept)
    }
    let tables = (viewModel.inputs + viewModel.outputs).map(\.properties)
    for bound in tables.flatMap({ [$0.smallest, $0.largest] }) + viewModel.memtableBounds {
      viewModel.boundLabels[bound] = boundText(bound)
    }
    return viewModel
  }
}
