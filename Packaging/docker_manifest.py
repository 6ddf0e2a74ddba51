"""Names the image in an OCI layout as `docker save` does, so that any Docker can load it.

Usage: python3 docker_manifest.py LAYOUT NAME:TAG
"""

import json
import sys
from pathlib import Path


def blob(descriptor: dict[str, str]) -> str:
    return "blobs/" + descriptor["digest"].replace(":", "/")


def main(layout: Path, name: str) -> None:
    index = json.loads((layout / "index.json").read_text())
    (descriptor,) = index["manifests"]
    descriptor["annotations"]["io.containerd.image.name"] = f"docker.io/library/{name}"
    (layout / "index.json").write_text(json.dumps(index))
    manifest = json.loads((layout / blob(descriptor)).read_text())
    image = {
        "Config": blob(manifest["config"]),
        "RepoTags": [name],
        "Layers": [blob(layer) for layer in manifest["layers"]],
    }
    (layout / "manifest.json").write_text(json.dumps([image]))


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2])
