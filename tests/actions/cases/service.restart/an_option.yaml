with: {unit: "--force"}
refused: "netdiag cannot change the service '--force'"
