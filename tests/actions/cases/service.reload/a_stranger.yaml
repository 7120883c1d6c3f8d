with: {unit: "x; reboot"}
refused: "netdiag cannot change the service 'x; reboot'"
