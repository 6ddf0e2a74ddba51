/// The limits of `cassandra.yaml` that can be changed in `system_views.settings`.
struct Thresholds {
  var batchSizeFailureKibibytes = BatchSize.bytesMax >> 10
  var tombstoneFailureCount = 100_000
  var tombstoneWarningCount = 1000

  static var settings: [(name: String, value: WritableKeyPath<Thresholds, Int>)] {
    [
      ("batch_size_fail_threshold_in_kb", \.batchSizeFailureKibibytes),
      ("tombstone_failure_threshold", \.tombstoneFailureCount),
      ("tombstone_warn_threshold", \.tombstoneWarningCount),
    ]
  }
}
